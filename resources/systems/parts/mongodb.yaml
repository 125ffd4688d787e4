# One MongoDB server, for `use: mongodb`. It has the accounts of its callers, and also serves those that don't log in.
system: 1
name: MongoDB
nodes: 1
ports: [data]
speaks: mongodb
programs:
  mongod: "On macOS: brew install mongodb/brew/mongodb-community. Elsewhere: micromamba create -n mongodb -c conda-forge mongodb mongo-tools, then add the bin folder of that environment to PATH."
  mongosh: { or: mongo, for: [.js], get: "Install MongoDB's shell: npm install --global mongosh, or brew install mongosh." }
  mongoimport: { for: [.json], get: "It is one of MongoDB's database tools. From conda-forge: mongo-tools." }
  mongorestore: { for: [.archive], get: "It is one of MongoDB's database tools. From conda-forge: mongo-tools." }
settings:
  replicaSet: false               # true: a replica set of one, for transactions and change streams
  maxConnections: 1000
  cacheSize: 256MiB
values:
  user: app
  password: faultline
  database: app
  accounts: ${user} ${database} ${password}   # it gets a line for each account that callers name
  seedUrl: mongodb://${data}/${database}?directConnection=true
env:
  HOME: ${dir}                    # mongosh keeps its logs and settings there
  ACCOUNTS: ${accounts}
files:
  start.sh: |
    set -e
    mkdir -p data
    [ ${replicaSet} = false ] || set -- --replSet rs0
    exec mongod --dbpath data --bind_ip 127.0.0.1 --port ${data.port} --nounixsocket --quiet "$@" --maxConns ${maxConnections} \
      --wiredTigerEngineConfigString cache_size=${cacheSize.bytes} --setParameter diagnosticDataCollectionEnabled=false
run:
  mongod: sh start.sh
# It is ready when this script has found it writable.
setup: node "${home}/mongodb-setup.mjs" ${data.port} ${replicaSet}
loaders:
  .js: mongosh --quiet --norc ${seedUrl} ${file}
  .json: sh -c 'case "$(tr -d " \t\r\n" < "$0" | head -c 1)" in "[") set -- --jsonArray ;; esac; exec mongoimport --maintainInsertionOrder --uri "${seedUrl}" --file "$0" "$@"' ${file}
  .archive: mongorestore --stopOnError --host ${data} --archive=${file}
offers:                           # without directConnection, a client would leave its link for the address of the replica set
  url: mongodb://${user}:${password}@${address}/${database}?directConnection=true
knownAs:                          # in the files of other tools
  names: [mongo]
  images: [mongo, mongodb, mongodb-community-server, percona-server-mongodb]
  programs: [mongod]
  schemes: [mongodb]
  port: 27017
  service: db
  user: [MONGO_INITDB_ROOT_USERNAME, MONGODB_INITDB_ROOT_USERNAME, MONGODB_USERNAME]
  password: [MONGO_INITDB_ROOT_PASSWORD, MONGODB_INITDB_ROOT_PASSWORD, MONGODB_PASSWORD]
  database: [MONGO_INITDB_DATABASE, MONGODB_DATABASE]
