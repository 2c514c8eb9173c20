public import Events
public import Foundation
public import Kernel

/// An authorized request for one page of a list.
public struct APIRequest: Sendable {
    /// The school or municipality in the path. If the path names none, these are all at which the key has the scope. Never empty.
    public let schools: [UUID]
    /// The time zone of ``schoolID``.
    public let zone: SchoolZone
    public let now: Date
    /// The route's scope, and its further scope if the key has that at all ``schools``.
    let scopes: [APIScope]
    let query: APIQuery
    let pathParameters: [String: String]

    /// The school or municipality in the path.
    public var schoolID: UUID { schools[0] }
    public var today: Day { zone.day(of: now) }
    /// The requested period, or today for a list without one.
    public var days: ClosedRange<Day> { query.period ?? today...today }
    /// The requested period by the school's clock.
    public var moments: Range<Date> { zone.start(of: days.lowerBound)..<zone.start(of: days.upperBound + 1) }
    /// The last row of the previous page; nil for the first page.
    public var after: APICursor? { query.after }
    /// How many rows to read. The row beyond the client's limit is not sent, and only shows that there is another page.
    public var rowLimit: Int { query.limit + 1 }

    /// Returns whether the request may read the scope that its route names with `also:`.
    public func has(_ scope: APIScope) -> Bool { scopes.contains(scope) }

    /// Returns the value of an ``APIParameter/day(_:about:)``.
    public func day(_ name: String) -> Day? { query.days[name] }

    /// Returns the value of an ``APIParameter/id(_:about:)``.
    public func id(_ name: String) -> UUID? { query.ids[name] }

    /// Returns another identifier of the path. The handler must check that it belongs to the school.
    public func uuid(_ name: String) throws -> UUID {
        guard let id: UUID = pathParameters[name].flatMap({ UUID(uuidString: $0) }) else { throw Problem.notFound }
        return id
    }
}
