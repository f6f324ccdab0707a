create table users (id int primary key, name text, city text, role text, edited_at timestamptz);
insert into users values (1, 'Ann', 'Quito', 'reader', null);
create table pages (id int primary key, text text, version int, views int, is_closed boolean);
insert into pages values (1, 'First', 1, 0, false);
create table revisions (version int primary key, text text);
create table accounts (id int primary key, cents int);
insert into accounts values (1, 700), (2, 0);
create table labels (id serial primary key, name text unique);
create table page_labels (label_id int primary key references labels);
create table sessions (token uuid primary key default gen_random_uuid(), ends_at timestamptz);
create table orders (id serial primary key, item text);
create table requests (id serial primary key, url text);
create table role_changes (id serial primary key, old text, new text);
create table quotas (client text primary key, used int, started_at timestamptz);
create table claims (key text primary key, item text, leased_until timestamptz, response jsonb);
create table rentals (code text primary key, is_paid boolean default false, created_at timestamptz default now());
create table outbox (id uuid primary key default gen_random_uuid(), item text, attempts int default 0,
  leased_until timestamptz default now(), is_sent boolean default false);
