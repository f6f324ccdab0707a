create table seats (id serial primary key, kind text not null);
create table jobs (id serial primary key, is_done boolean not null default false);
create table beats (total int not null);
insert into beats values (0);
