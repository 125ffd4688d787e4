CREATE TABLE cart_items (sku varchar(64) PRIMARY KEY, qty int);
CREATE TABLE cart_changes (id varchar(64) PRIMARY KEY);

CREATE TABLE purchases (id varchar(64) PRIMARY KEY, total int);
CREATE TABLE members (id int PRIMARY KEY, points int);
INSERT INTO members VALUES (1, 0);

CREATE TABLE issues (id varchar(64) PRIMARY KEY, title text, is_closed bool, created_at datetime(3));
CREATE TABLE access_tokens (id int PRIMARY KEY, updated_at datetime(3));
INSERT INTO access_tokens VALUES (1, now());

CREATE TABLE drafts (id varchar(64) PRIMARY KEY, text text);

CREATE TABLE licences (id int PRIMARY KEY, pages_left int);
INSERT INTO licences VALUES (1, 1000000);
CREATE TABLE downloads (id varchar(64) PRIMARY KEY);

CREATE TABLE alarms (id int PRIMARY KEY, is_armed bool);
INSERT INTO alarms VALUES (1, false);
CREATE TABLE alarm_switches (id varchar(64) PRIMARY KEY);

CREATE TABLE rentals (id varchar(64) PRIMARY KEY, deleted_at datetime(3));
CREATE TABLE depots (id int PRIMARY KEY, bikes int);
INSERT INTO depots VALUES (1, 0);

CREATE TABLE ticket_numbers (id int PRIMARY KEY, latest int);
INSERT INTO ticket_numbers VALUES (1, 0);
CREATE TABLE tickets (id varchar(64) PRIMARY KEY, subject text, number int);

CREATE TABLE devices (id int PRIMARY KEY, reported_at datetime(3));
INSERT INTO devices VALUES (1, now());

CREATE TABLE players (id int PRIMARY KEY, best int);
INSERT INTO players VALUES (1, 0);

CREATE TABLE price_lists (id int PRIMARY KEY, price int);
INSERT INTO price_lists VALUES (1, 100);
