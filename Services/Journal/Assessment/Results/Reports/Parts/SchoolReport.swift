import Postgres
import Web

/// A report that is computed for a class, a grade or a school; its page, files and saved copies all use ``read``.
package protocol SchoolReport: SendableMetatype {
    /// The report's identifier in addresses and saved copies.
    static var key: String { get }
    static var levels: Set<ReportLevel.Kind> { get }
    /// Whether it is always about a whole year.
    static var isYearly: Bool { get }
    /// Whether a copy of it is kept when a period is closed.
    static var isKept: Bool { get }
    /// Whether it counts what teachers write in their classes' gradebooks.
    static var needsGradebook: Bool { get }

    static func title(_ visit: Visit) -> String
    /// Returns the report's title at a level; by default the same at all levels.
    static func title(at level: ReportLevel, _ visit: Visit) -> String
    /// Returns a one-line description of what the report contains.
    static func purpose(_ visit: Visit) -> String
    /// The report, or the list behind one of its figures where the scope's filter names one.
    static func read(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportBody
    /// Returns the report's chart for the page that lists all reports; nil if it has none.
    static func picture(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportChart?
    /// Returns the address of the report's dedicated page; nil to use the common `ReportPage`.
    static func page(at address: ReportAddress) -> String?
}

extension SchoolReport {
    package static var levels: Set<ReportLevel.Kind> { [.school, .parallel, .schoolClass] }
    package static var isYearly: Bool { false }
    package static var isKept: Bool { true }
    package static var needsGradebook: Bool { true }

    package static func title(at level: ReportLevel, _ visit: Visit) -> String { title(visit) }
    package static func picture(_ scope: ReportScope, _ visit: Visit, in tx: borrowing Transaction) throws -> ReportChart? { nil }
    package static func page(at address: ReportAddress) -> String? { nil }
}
