import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Synchronization

/// The schools at which a user works, and the one that his request is about. [The README](../README.md#several-schools) has the rules.
struct Workplaces: Sendable {
    /// The school that a handler has chosen, or has found a record in.
    final class Shown: Sendable {
        let school: Mutex<UUID?> = Mutex(nil)
    }

    static let cookie: String = "__Host-school"

    /// The user's schools by name; empty for somebody who works at one school or at none.
    private(set) var all: [SchoolRecord] = []
    /// His roles, by school.
    private(set) var roles: [UUID: [Role]] = [:]
    /// The schools at which he holds the route's permission.
    private(set) var permitted: Set<UUID> = []
    /// The school that the request names, in its address or in that of the page which sent it.
    private(set) var named: UUID?
    /// The school of the page that this browser opened last.
    private(set) var last: UUID?
    /// The school to which the user's roles are confined during the request.
    private(set) var confined: UUID?
    /// The school of the child, class, group or school that the route is about.
    private(set) var ofSubject: UUID?
    /// Whether the route's path leaves the school open.
    private(set) var isOpen: Bool = false
    let byHandler: Shown = Shown()

    init() {}

    /// Works out the school of an allowed request.
    ///
    /// - Throws: `Problem.notFound` if the request would read or change a school at which the user may not use the route.
    init(of visit: Visit, at route: String, _ permission: Permission, _ subject: Subject, _ judged: Directory.Judgement) throws {
        let own: Set<UUID> = Set(judged.roles.map(\.schoolID))
        let inAddress: UUID? = visit.schoolInAddress
        // A path with a parameter names a record, which may be of any of his schools.
        let isOfOneSchool: Bool = subject == .anySchool && !route.contains("{")
        permitted = Set(judged.roles.filter { $0.holds(permission) }.map(\.schoolID))
        if isOfOneSchool, let inAddress, !permitted.contains(inAddress), !(own.contains(inAddress) && visit.followsLink) {
            throw Problem.notFound
        }
        named = inAddress ?? visit.head[.referer].flatMap(SchoolLinks.school(in:)).flatMap { permitted.contains($0) ? $0 : nil }
        let records: [SchoolRecord] = visit.schools.filter { own.contains($0.id) }
        guard records.count > 1 else { return }
        all = records
        roles = Dictionary(grouping: judged.roles, by: \.schoolID).mapValues { $0.map(\.role) }
        last = visit.cookie(Self.cookie).flatMap(UUID.init(uuidString:))
        ofSubject = judged.schoolID
        isOpen = subject == .anySchool || subject == .oneself
        guard isOfOneSchool else { return }
        let choices: [SchoolRecord] = records.filter { permitted.contains($0.id) }
        if let named, permitted.contains(named) {
            confined = named
        } else if !visit.wantsJSON, !visit.writes || choices.count == 1 {
            confined = usual(among: choices)?.id
        }
    }

    /// The school that the response is about, if the user works there and at another one.
    var shown: SchoolRecord? { record(of: byHandler.school.withLock { $0 } ?? confined ?? ofSubject) }

    func record(of school: UUID?) -> SchoolRecord? { all.first { $0.id == school } }

    /// Returns the school to read where a request names none: the last choice, else the first that is a school and is open.
    func usual(among schools: [SchoolRecord]) -> SchoolRecord? {
        schools.first { $0.id == last } ?? schools.first { $0.closedOn == nil && !$0.isPartner } ?? schools.first
    }
}

extension Visit {
    /// The school that the query names. It is not read through `Form.all`, which would make it a parameter of every route.
    var schoolInAddress: UUID? { queryItems.values[SchoolLinks.parameter]?.first.flatMap(UUID.init(uuidString:)) }

    var writes: Bool { method != .get && method != .head }

    /// Whether a person opens a page, as opposed to a script or a program.
    var followsLink: Bool { !writes && !wantsJSON && (isNavigation || head[.secFetchMode] == nil) }
}
