# A service on ActiveRecord and PostgreSQL. truth.yaml describes its cases, and MENDED=true turns each bug into its twin.
require 'active_record'
require 'json'
require 'securerandom'
require 'webrick'

MENDED = ENV['MENDED'] == 'true'
ActiveRecord::Base.establish_connection("#{ENV.fetch('DATABASE_URL')}?pool=1")

class Account < ActiveRecord::Base; end
class Debit < ActiveRecord::Base; end
class Notification < ActiveRecord::Base; end
class Profile < ActiveRecord::Base; end

class Comment < ActiveRecord::Base
  MENDED ? after_create(:notify) : after_create_commit(:notify)

  def notify = Notification.create!(comment_id: id)
end

def with_retry
  yield
rescue ActiveRecord::ActiveRecordError
  ActiveRecord::Base.connection.reconnect!
  yield
end

def debit(params, _key)
  reference = SecureRandom.uuid
  with_retry do
    next Account.update_counters(1, balance: -params['amount']) unless MENDED

    Account.transaction do
      Account.update_counters(1, balance: -params['amount']) if Debit.insert({ id: reference }).any?
    end
  end
end

def comment(params, key) = Comment.create_with(body: params['body']).find_or_create_by!(key: key)

def update_bio(params, _key) = with_retry { Profile.find(1).update!(bio: params['bio']) }

# Loads the schema now, so that the first request makes the same calls as the later ones.
[Account, Debit, Comment, Notification, Profile].each do |model|
  model.new
  model.connection.schema_cache.add(model.table_name)
end
ActiveRecord::Base.clear_active_connections!

no_delay = ->(socket) { socket.setsockopt(:TCP, :NODELAY, true) }
server = WEBrick::HTTPServer.new(BindAddress: '127.0.0.1', Port: ENV.fetch('PORT'), AccessLog: [], AcceptCallback: no_delay)
{ '/debits' => :debit, '/comments' => :comment, '/profile' => :update_bio }.each do |path, action|
  server.mount_proc(path) do |request, response|
    send(action, JSON.parse(request.body), request['Idempotency-Key'])
    response.content_type = 'application/json'
    response.body = '{"ok":true}'
  ensure
    ActiveRecord::Base.clear_active_connections!
  end
end
server.start
