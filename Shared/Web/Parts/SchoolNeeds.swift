public import Directory
import Events
import Foundation
public import Postgres

/// One service's lines of the list of what a school still needs, as a fragment.
///
/// The partial `needs/list` gathers them from all services on the first page of curator and director.
public struct SchoolNeeds: Page {
    public static let template = "needs/lines"

    /// The things that a school sets up, in the order of the list.
    public enum Kind: String, CaseIterable, Sendable {
        case people, year, bells, timetable, groups, invitations, cards, gate, menu, till, payments, secondStep, dataPolicy
        /// The list of what is still unready for a new school year.
        case yearChange, newTerms, newTeachers, newTimetable, newGroups, clashes, clubs
        /// Stands for the timetable in a school that keeps its marks elsewhere.
        case classDays
        /// Appears only while the director has to say which roles end with a caterer's admission.
        case catererRoles
        /// Is offered only until money moves on the school's accounts.
        case openingBalances

        fileprivate func title(_ visit: Visit) -> String {
            switch self {
            case .people: visit.tr("Pupils, parents and staff")
            case .year, .newTerms: visit.tr("School year and holidays")
            case .bells: visit.tr("Bells")
            case .timetable, .newTimetable: visit.tr("Timetable")
            case .classDays: visit.tr("School days of classes")
            case .groups, .newGroups: visit.tr("Groups")
            case .invitations: visit.tr("Invitations")
            case .cards: visit.tr("Cards")
            case .gate: visit.tr("Gate at the entrance")
            case .menu: visit.tr("The canteen's menu")
            case .till: visit.tr("Till")
            case .payments: visit.tr("Taking payments")
            case .secondStep: visit.tr("Safe sign-in")
            case .dataPolicy: visit.tr("Personal data")
            case .yearChange: visit.tr("Pupils' new classes")
            case .newTeachers: visit.tr("Teachers of subjects")
            case .clashes: visit.tr("Clashes in the timetable")
            case .catererRoles: visit.tr("Cooks and cashiers")
            case .openingBalances: visit.tr("Opening balances")
            case .clubs: visit.tr("Clubs of the new year")
            }
        }
    }

    /// What is missing, and where it is set up.
    public struct Gap: Sendable {
        fileprivate let sentence: String
        fileprivate let address: String?
        fileprivate let permission: Permission?
        fileprivate var copyAddress: String?

        /// - Parameters:
        ///   - address: the page that sets it up; nil while an earlier line has to be done first.
        ///   - permission: what that page asks for; nil where every reader may open it.
        public init(_ sentence: String, at address: String? = nil, needing permission: Permission? = nil) {
            self.sentence = sentence
            self.address = address
            self.permission = permission
        }

        /// Returns the gap with a page that fills it from another school, which is offered to a reader who administers both.
        public func orCopied(at address: String) -> Gap {
            var gap: Gap = self
            gap.copyAddress = address
            return gap
        }
    }

    /// A line of the list.
    public struct Line: Encodable, Sendable, Equatable {
        /// The name of its ``Kind``.
        public let key: String
        /// Its place in the whole list.
        public let place: Int
        public let title: String
        public let isDone: Bool
        /// What is missing; nil when it is done.
        public let missing: String?
        /// Whose work it is, where it is not the reader's.
        public let whose: String?
        /// Where the reader goes on; nil where he can do nothing about it.
        public let address: String?
        /// Where the reader copies it from another school of his; nil where he cannot.
        public let copyAddress: String?
    }

    /// The roles at a school that reach all of it: the reader's own, and anybody's.
    private struct Posts {
        let own: Set<Role>
        let filled: Set<Role>

        init(at school: UUID, reader: UUID, in tx: borrowing Transaction) throws {
            let held: [(String, Bool)] = try tx.rows(
                """
                select held.role, bool_or(held.person_id = \(reader)) from \(Directory.rolesHeld) held
                where held.school_id = \(school) and held.class_id is null group by held.role
                """, as: String.self, Bool.self)
            own = Set(held.filter { $0.1 }.compactMap { Role(rawValue: $0.0) })
            filled = Set(held.compactMap { Role(rawValue: $0.0) })
        }
    }

    public let title: String
    public let section = ""
    public let lines: [Line]

    /// Reads the lines about the route's `{school}`.
    ///
    /// - Parameter find: returns each kind that concerns the school, with nil where nothing is missing.
    public init(
        for visit: Visit, _ database: Database,
        find: @escaping @Sendable (SchoolRecord, borrowing Transaction) throws -> [(kind: Kind, gap: Gap?)]
    ) async throws {
        let id: UUID = try visit.uuid("school")
        title = visit.tr("What the school still needs")
        lines = try await database.read { tx -> [Line] in
            guard let school: SchoolRecord = try Directory.school(id, in: tx) else { throw Problem.notFound }
            let found: [(kind: Kind, gap: Gap?)] = try find(school, tx)
            guard !found.isEmpty else { return [] }
            let posts = try Posts(at: id, reader: visit.viewer.personID, in: tx)
            var mayCopy: Bool = found.contains { $0.gap?.copyAddress != nil }
            if mayCopy { mayCopy = try !visit.schoolsToCopy(into: id, in: tx).isEmpty }
            return found.map { Self.line($0.kind, $0.gap, posts, mayCopy: mayCopy, visit) }
        }
    }

    /// Returns a line that leads only to a page which the reader may open.
    private static func line(_ kind: Kind, _ gap: Gap?, _ posts: Posts, mayCopy: Bool, _ visit: Visit) -> Line {
        var address: String? = gap?.address
        var whose: String?
        if let permission: Permission = gap?.permission {
            let able: [Role] = Role.ofSchools.filter { permission.roles[$0] == .wholeSchool }
            if posts.own.isDisjoint(with: able) {
                let present: [Role] = able.filter(posts.filled.contains)
                let named: [Role] = present.isEmpty ? able : present
                let titles: String = named.map { visit.tr($0.english) }.joined(separator: ", ")
                whose =
                    present.isEmpty
                    ? visit.tr("First give somebody the role: %@.", titles) : visit.tr("Who does it: %@.", titles)
                address = present.isEmpty ? "/identity/staff" : nil
            }
        }
        return Line(
            key: kind.rawValue, place: Kind.allCases.firstIndex(of: kind == .classDays ? .timetable : kind) ?? 0, title: kind.title(visit),
            isDone: gap == nil, missing: gap?.sentence, whose: whose, address: address, copyAddress: mayCopy ? gap?.copyAddress : nil)
    }
}
