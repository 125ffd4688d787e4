CREATE TABLE bookings (id serial PRIMARY KEY, reference uuid UNIQUE, patient text, created_at timestamptz);
CREATE TABLE therapy_sessions (id serial PRIMARY KEY, reference uuid UNIQUE, patient text, created_at timestamptz);

CREATE TABLE medicines (id int PRIMARY KEY, stock int);
INSERT INTO medicines VALUES (1, 1000000);
CREATE TABLE dispensings (id text PRIMARY KEY);

CREATE TABLE doctors (id int PRIMARY KEY, phone text);
INSERT INTO doctors VALUES (1, '555-0');

CREATE TABLE budgets (id int PRIMARY KEY, balance int);
INSERT INTO budgets VALUES (1, 1000000), (2, 0);
CREATE TABLE transfers (id text PRIMARY KEY, amount int);

CREATE TABLE api_keys (id text PRIMARY KEY, owner text);
INSERT INTO api_keys VALUES ('key-of-ann', 'ann');

CREATE TABLE pages (id int PRIMARY KEY, body text, revision int, updated_at timestamptz);
INSERT INTO pages VALUES (1, '', 1, now());

CREATE TABLE tokens (id text PRIMARY KEY, owner text, last_used_at timestamptz);
INSERT INTO tokens VALUES ('key-of-ann', 'ann', now());

CREATE TABLE django_session (session_key text PRIMARY KEY, session_data text, expire_date timestamptz);
