# ActiveRecord: a migration under its advisory lock, defaults, and the way back.
require "active_record"

ActiveRecord::Base.establish_connection(adapter: "postgresql", database: ENV["PGDATABASE"])
ActiveRecord::Migration.verbose = false

class CreateCrates < ActiveRecord::Migration[6.1]
  def change
    create_table(:shelves)
    create_table :boxes do |t|
      t.references :shelf, foreign_key: true
      t.jsonb :facts, default: {}
      t.string :tags, array: true, default: []
      t.boolean :open, default: false
      t.timestamps
    end
    rename_table :boxes, :crates
  end
end

class Crate < ActiveRecord::Base; end

def migrate(direction)
  versions = ActiveRecord::Base.connection.schema_migration
  ActiveRecord::Migrator.new(direction, [CreateCrates.new("CreateCrates", 1)], versions).migrate
end

migrate(:up)
p Crate.new.attributes.values_at("facts", "tags", "open")
Crate.create!(tags: ["red"]).with_lock { p Crate.pluck(:id, :tags) }
migrate(:down)
p ActiveRecord::Base.connection.table_exists?(:crates)
