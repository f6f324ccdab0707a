# Builds the healthy shop in Debian's layout: a primary, its standbys, and a pooler. It runs on app, with `set -e`, after
# the settings. HOSTS lists every host with PostgreSQL installed, and STANZA is empty if the WAL isn't archived.
# Clients connect from SUBNET.

# psql and pg_isready skip Debian's wrapper, which takes longer to start than they do.
ln -s "$BIN"/{psql,pg_isready} /usr/local/bin/

for host in $HOSTS; do
  ssh "$host" bash -e <<END
mkdir -p /etc/postgresql /etc/postgresql-common /var/{lib,log}/postgresql
cp /usr/share/postgresql-common/createcluster.conf /etc/postgresql-common/
echo "listen_addresses = '*'" >> /etc/postgresql-common/createcluster.conf
cd /etc/systemd/system
cat > postgresql@$VERSION-main.service <<UNIT
Description=PostgreSQL Cluster $VERSION-main
Type=forking
ExecStart=/usr/bin/pg_ctlcluster $VERSION-main start
ExecStop=/usr/bin/pg_ctlcluster -m fast $VERSION-main stop
ExecReload=/usr/bin/pg_ctlcluster $VERSION-main reload
PIDFile=$DATA/postmaster.pid
X-FollowPIDFile=yes
UNIT
ln -s postgresql@$VERSION-main.service postgresql.service
[ -z "$STANZA" ] || cat > /etc/pgbackrest.conf <<CONF
[global]
repo1-path=/srv/backups
repo1-retention-full=2
repo1-bundle=y
compress-type=lz4
log-level-file=off
start-fast=y

[$STANZA]
pg1-path=$DATA
CONF
END
done

# Small WAL segments let a small disk fill quickly.
ssh -n db1 pg_createcluster --port 5432 --locale C --encoding UTF8 "$VERSION" main -- --no-sync --auth trust --wal-segsize 1
ssh db1 "cat >> $CONFIG/pg_hba.conf" <<END
host all all $SUBNET trust
host replication all $SUBNET trust
END
ssh db1 "cat > $CONFIG/conf.d/shop.conf" <<END
cluster_name = 'db1'
shared_buffers = 16MB
min_wal_size = 2MB
max_wal_size = 8MB
wal_keep_size = 4MB
wal_level = logical
wal_log_hints = on
wal_retrieve_retry_interval = 500ms
jit = off
${STANDBYS:+synchronous_standby_names = 'ANY 1 (db1, db2, db3)'}
${STANDBYS:+wal_sender_timeout = 5s}
${STANDBYS:+wal_receiver_timeout = 3s}
${STANZA:+archive_mode = on}
${STANZA:+archive_command = 'pgbackrest --stanza=$STANZA archive-push %p'}
END
ssh -n db1 "systemctl enable --now postgresql ${STANZA:+&& pgbackrest --stanza=$STANZA stanza-create}"

PGOPTIONS='-c synchronous_commit=local' psql -Xqh db1 -d postgres -v ON_ERROR_STOP=1 -v order="$DESCRIBE_ORDER" <<'END'
CREATE ROLE app LOGIN;
CREATE ROLE replicator LOGIN REPLICATION;
CREATE DATABASE shop;
ALTER DATABASE shop SET statement_timeout = '30s';
\c shop
CREATE TABLE orders (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  ref text NOT NULL,
  customer int NOT NULL,
  cents int,
  placed_at timestamptz DEFAULT clock_timestamp()
);
CREATE TABLE order_lines (
  order_id bigint REFERENCES orders ON DELETE CASCADE,
  line int,
  sku text,
  cents int,
  PRIMARY KEY (order_id, line)
);
CREATE TABLE outbox (
  id uuid PRIMARY KEY DEFAULT gen_random_uuid(),
  payload jsonb NOT NULL,
  position bigint GENERATED ALWAYS AS IDENTITY UNIQUE,
  created_at timestamptz NOT NULL DEFAULT clock_timestamp()
);
CREATE PUBLICATION outbox FOR TABLE outbox;
SELECT format('CREATE FUNCTION describe_order(bigint) RETURNS text LANGUAGE sql AS %L',
  'SELECT ' || :'order' || ' FROM orders o WHERE id = $1') \gexec
CREATE FUNCTION place_order(ref text, customer int) RETURNS text LANGUAGE plpgsql SECURITY DEFINER AS $$
DECLARE
  price int := 500 + random() * 9000;
  new_id bigint;
BEGIN
  INSERT INTO orders (ref, customer, cents) VALUES (ref, customer, price) RETURNING id INTO new_id;
  INSERT INTO order_lines VALUES (new_id, 1, 'sku' || price % 97, price - 400), (new_id, 2, 'shipping', 400);
  INSERT INTO outbox (payload) VALUES (jsonb_build_object('order', ref));
  RETURN describe_order(new_id);
END $$;
SELECT count(place_order('old' || n, n % 50)) FROM generate_series(1, 1000) n;
TRUNCATE outbox;
END

for host in $STANDBYS; do
  ssh -n db1 tar -cC /etc postgresql | ssh "$host" tar -xC /etc
  ssh -n "$host" "pg_basebackup -h db1 -U replicator -D $DATA -c fast -N -R -C -S $host --no-manifest &&
    sed -i \"s/^cluster_name.*/cluster_name = '$host'/\" $CONFIG/conf.d/shop.conf && systemctl enable --now postgresql"
done

mkdir /etc/pgbouncer
printf '"%s" ""\n' app postgres > /etc/pgbouncer/userlist.txt
cat > /etc/pgbouncer/pgbouncer.ini <<END
[databases]
shop = host=db1 port=5432

[pgbouncer]
listen_addr = app, 127.0.0.1
listen_port = 6432
auth_type = trust
auth_file = /etc/pgbouncer/userlist.txt
admin_users = postgres
pool_mode = transaction
server_login_retry = 1
tcp_keepidle = 2
tcp_keepintvl = 1
log_connections = 0
log_disconnections = 0
logfile = /var/log/pgbouncer.log
END
cat > /etc/systemd/system/pgbouncer.service <<'END'
Description=Connection pooler for PostgreSQL
ExecStart=/usr/sbin/pgbouncer /etc/pgbouncer/pgbouncer.ini
ExecReload=/bin/kill -HUP $MAINPID
END
systemctl enable --now pgbouncer
