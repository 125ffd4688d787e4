CREATE TABLE gift_cards (id varchar(64) PRIMARY KEY, balance decimal(12, 2));
INSERT INTO gift_cards VALUES ('ann', 100);
CREATE TABLE top_ups (id varchar(64) PRIMARY KEY);

CREATE TABLE addresses (id varchar(64) PRIMARY KEY, street text);
INSERT INTO addresses VALUES ('ann', '');

CREATE TABLE seen_events (id varchar(64) PRIMARY KEY);
CREATE TABLE subscriptions (id varchar(64) PRIMARY KEY, plan text);

CREATE TABLE projects (id varchar(64) PRIMARY KEY, source text, builds int);
INSERT INTO projects VALUES ('site', '', 0);
CREATE TABLE builds (id varchar(64) PRIMARY KEY);

CREATE TABLE invoices (id varchar(64) PRIMARY KEY);
INSERT INTO invoices VALUES ('2024-1'), ('2024-2');

CREATE TABLE preferences (id varchar(64) PRIMARY KEY, value text, updated_at datetime(6));

CREATE TABLE recent_searches (id varchar(64) PRIMARY KEY, term text);
