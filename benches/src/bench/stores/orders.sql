-- The records of a cash order, with the indexes of its lists.
CREATE TABLE accounts (id int PRIMARY KEY, banned boolean NOT NULL);
CREATE TABLE restaurants (id int PRIMARY KEY, is_open boolean NOT NULL, fee int NOT NULL);
CREATE TABLE dishes (id int PRIMARY KEY, restaurant int NOT NULL, title text, price int NOT NULL);
CREATE TABLE orders (
    id uuid PRIMARY KEY, customer int, restaurant int, state text, placed_at timestamptz,
    due_at timestamptz, total int, address text, lines jsonb
);
CREATE INDEX ON orders (customer, placed_at);
CREATE INDEX ON orders (restaurant, placed_at);
CREATE INDEX ON orders (state, due_at);
CREATE TABLE payments (id uuid PRIMARY KEY, amount int, state text);
CREATE TABLE events (id bigserial PRIMARY KEY, at timestamptz, body jsonb);
CREATE TABLE audit (id bigserial PRIMARY KEY, at timestamptz, actor int, digest bytea);

INSERT INTO accounts SELECT n, false FROM generate_series(0, 9999) n;
INSERT INTO restaurants SELECT n, true, 250 FROM generate_series(0, 31) n;
INSERT INTO dishes SELECT n, n % 32, 'Dish number ' || n, 1200 FROM generate_series(0, 383) n;

CREATE FUNCTION place(customer int, wanted int) RETURNS uuid LANGUAGE plpgsql AS $$
DECLARE
    new_id uuid := gen_random_uuid();
    dish dishes;
    total int;
BEGIN
    PERFORM FROM accounts WHERE id = customer % 10000 AND NOT banned;
    SELECT * INTO STRICT dish FROM dishes WHERE id = wanted % 384;
    SELECT dish.price + fee INTO STRICT total FROM restaurants WHERE id = dish.restaurant AND is_open;
    INSERT INTO orders VALUES (
        new_id, customer % 10000, dish.restaurant, 'placed', now(), now() + '5 min', total,
        repeat(md5(new_id::text), 5), jsonb_build_array(to_jsonb(dish))
    );
    INSERT INTO payments VALUES (new_id, total, 'cash_due');
    INSERT INTO events (at, body) VALUES (now(), jsonb_build_object(
        'type', 'order.placed', 'order', new_id, 'customer', customer, 'restaurant', dish.restaurant
    ));
    INSERT INTO audit (at, actor, digest) VALUES (now(), customer, sha256(new_id::text::bytea));
    RETURN new_id;
END $$;

ANALYZE;
