import Events
import Foundation
import Kernel
import Postgres

/// A cache of Directory's records for one read: a page asks for the same child, class and zone in many places.
final class Recalled: ReadMemory {
    /// Records by their identifiers, and the identifiers that have none.
    struct Records<Value> {
        private var asked: [UUID: Value?] = [:]

        subscript(id: UUID) -> Value? { asked[id] ?? nil }

        func knows(_ id: UUID) -> Bool { asked.index(forKey: id) != nil }

        /// Returns the ids that have not been looked up yet, without duplicates.
        func unknown(of ids: [UUID]) -> [UUID] { ids.filter { !knows($0) }.withoutRepeats }

        mutating func note(_ value: Value, for id: UUID) { asked[id] = value }

        /// Marks these ids as looked up: one without a cached record by now is known not to exist.
        mutating func noteAsked(_ ids: [UUID]) {
            for id in ids where !knows(id) { asked.updateValue(nil, forKey: id) }
        }
    }

    var children = Records<ChildRecord>()
    var people = Records<PersonRecord>()
    var classes = Records<ClassRecord>()
    /// The groups that Journal has published and that have not ended.
    var groups = Records<GroupRecord>()
    /// The answers of `Directory.groups(atPlaces:in:)`, which also serve a later question about some of the same places.
    var groupsAtPlaces: [(places: Set<UUID>, groups: [GroupRecord])] = []
    /// By day and group; a group without teachers has no record.
    var teachers: [Day: Records<[GroupTeacher]>] = [:]
    var schools = Records<(record: SchoolRecord, hasEnded: Bool)>()
    /// By school, and by the roles that were asked for.
    var staff: [UUID: [Set<Role>: [PersonRecord]]] = [:]
    var zones: [UUID: SchoolZone] = [:]
    var schoolDays: [UUID: SchoolDays] = [:]
    var comingYears: Records<ComingClasses> = Records()
    /// By person: the rights of a viewer and whether this session of his has ended, without a place.
    private var viewers: [UUID: (session: UUID, known: Known)] = [:]

    func own(of viewer: Viewer) -> Known? { viewers[viewer.personID].flatMap { $0.session == viewer.sessionID ? $0.known : nil } }

    func own(ofPerson person: UUID) -> Known? { viewers[person]?.known }

    func note(_ known: Known, of viewer: Viewer) {
        viewers[viewer.personID] = (viewer.sessionID, Known(rights: known.rights, sessionHasEnded: known.sessionHasEnded))
    }
}

extension [UUID] {
    /// The ids without duplicates, in the order of their first occurrence.
    var withoutRepeats: [UUID] {
        guard count > 1 else { return self }
        var met: Set<UUID> = []
        return filter { met.insert($0).inserted }
    }

    /// The SQL `= id` or `= any(ids)` that follows a column.
    ///
    /// For a list the server plans anew whenever it is shorter than ten; for a single value it keeps its plan.
    var matched: SQL { count == 1 ? "= \(self[0])" : "= any(\(self))" }
}
