CREATE TABLE meal_cards (id bigint PRIMARY KEY, balance bigint, version bigint);
INSERT INTO meal_cards VALUES (1, 1000000, 0);
CREATE TABLE meals (id text PRIMARY KEY, price bigint);

CREATE TABLE students (id bigint PRIMARY KEY, name text);
INSERT INTO students VALUES (1, 'Ann');

CREATE TABLE courses (id bigint PRIMARY KEY, title text, version bigint);
INSERT INTO courses VALUES (1, 'Latin', 0);
