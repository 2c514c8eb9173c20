public import Directory
import Foundation
public import Postgres
public import Service
import Web

/// The database tables of uploaded lists, for a service that imports files.
public enum ListTables {
    public static let migrations = Migrations("lists", in: .module)

    /// The rule for erasing personal data from the table of uploads.
    public static let kept = KeptTable(
        "brought_list", about: [], merely: ["brought_by"], .kept("A list that somebody has loaded is deleted after a day."))
}

/// Deletes uploads after a day, or after the longer time for which their endpoint keeps them.
public struct DeleteOldLists: ScheduledJob {
    public static let name = "old lists forgotten"

    public let context: JobContext
    public var pause: Duration { .seconds(3600) }

    public init(context: JobContext) { self.context = context }

    public func round(at now: Date) async throws -> Int {
        let end = now - ImportEndpoint.usualLife
        try await DeferredResponses(database).deleteOld()
        try await Batches().delete(from: "list_loading", where: "seen_at < \(end)", in: database)
        return try await Batches(size: 100).delete(
            from: "brought_list", where: "brought_at < \(end) and (kept_until is null or kept_until < \(now))", orderedBy: "brought_at",
            in: database)
    }
}
