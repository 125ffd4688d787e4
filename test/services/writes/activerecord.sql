CREATE TABLE accounts (id serial PRIMARY KEY, balance int);
INSERT INTO accounts VALUES (1, 1000000);
CREATE TABLE debits (id uuid PRIMARY KEY);

CREATE TABLE comments (id serial PRIMARY KEY, key text UNIQUE, body text, created_at timestamp);
CREATE TABLE notifications (id serial PRIMARY KEY, comment_id int, created_at timestamp);

CREATE TABLE profiles (id serial PRIMARY KEY, bio text, updated_at timestamp);
INSERT INTO profiles VALUES (1, '', now());
