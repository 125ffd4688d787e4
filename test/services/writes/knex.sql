CREATE TABLE stock (item text PRIMARY KEY, qty int);
INSERT INTO stock VALUES ('tea', 1000000);
CREATE TABLE orders (id serial PRIMARY KEY, key text UNIQUE, qty int);
CREATE FUNCTION place_order(wanted int, order_key text) RETURNS void LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO orders (key, qty) VALUES (order_key, wanted) ON CONFLICT DO NOTHING;
  IF FOUND THEN UPDATE stock SET qty = qty - wanted; END IF;
END $$;

CREATE TABLE wallets (id int PRIMARY KEY, balance numeric(12, 2));
INSERT INTO wallets VALUES (1, 1000000);
CREATE TABLE payouts (key text PRIMARY KEY, amount numeric(12, 2));

CREATE TABLE customers (id int PRIMARY KEY, notes jsonb);
INSERT INTO customers VALUES (1, '[]');

CREATE TABLE users (email text PRIMARY KEY, created_at timestamptz DEFAULT now());
CREATE TABLE welcome_mails (email text PRIMARY KEY, sent_at timestamptz DEFAULT now());

CREATE TABLE reports (key text PRIMARY KEY, made_at timestamptz DEFAULT now());
