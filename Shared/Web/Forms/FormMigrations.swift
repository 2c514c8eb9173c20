public import Postgres

extension Migrations {
    /// The migrations of the tables in which ``WebHost`` records forms, in the service's schema.
    public static let web = Migrations("web", in: .module)
}
