import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The live part of the guard's page (partial `guard/desk`): who is inside, the last passages, and search results.
struct GuardDesk: Encodable, Sendable {
    /// Somebody whom the search found, inside or not.
    struct Found: Encodable, Sendable, Equatable {
        let id: String
        let name: String
        let group: String?
        let isInside: Bool
        let state: String
        /// The URL of the person's passages; nil for a visitor.
        let address: String?
        /// The parents who may not take him from school.
        var restriction: String?
        /// The address of the page of a present pupil of the school, which every guard may open.
        var pupilPage: String?
    }

    let list: InsideList
    let fire: FireSwitch
    let cardTasks: CardTasksNotice?
    /// The roll call that is running, in a sentence.
    let rollCall: String?
    let rollCallAddress: String
    /// The last refusal, shown apart for a few minutes because in the morning its line scrolls away in seconds.
    let refused: GateLog.Line?
    let lines: [GateLog.Line]
    /// Who may leave today before his lessons end.
    let permissions: [PermissionRow]
    let log: String
    /// The search results, people who are inside first.
    let found: [Found]
    /// The note that nobody was found, or that more were found than are shown.
    let searchNote: String?

    static let who = Input.lookup("who", .tr("Name, class or card")).assisted(type: "search")
    private static let lastPassages = 10
    private static let maximumFound = 40
    private static let refusalStays: TimeInterval = 180
}

extension GuardDesk {
    init(for visit: Visit, _ database: Database) async throws {
        self = try await database.read(keepingPlans: true) { try GuardDesk(for: visit, in: $0) }
    }

    init(for visit: Visit, in tx: borrowing Transaction) throws {
        let school = try visit.uuid("school")
        let typed = visit.query(Self.who) ?? ""
        // A live page is drawn long after its request.
        let now = max(visit.now, Date())
        let log = GateLog(school: school, day: visit.zone.day(of: now))
        let refusalLog: GateLog = GateLog(school: school, day: log.day, isRefusalsOnly: true)
        let own: [SQL] = [
            try refusalLog.query(limit: 1, in: tx), try log.query(limit: Self.lastPassages, in: tx), FireSwitch.query(school: school),
            RollCall.query(at: school), CardTask.batchesQuery(at: school),
        ]
        try tx.prefetch(own + InsideList.queries(at: school, now: now, for: visit) + PermissionRow.queries(at: school, on: visit.today))
        let present: PeopleInside = try PeopleInside(at: school, on: visit.today, now: now, in: tx)
        let refusals = try refusalLog.entries(limit: 1, in: tx).filter { $0.occurredAt > now - Self.refusalStays }
        let latest = try log.lines(of: refusals + log.entries(limit: Self.lastPassages, in: tx), for: visit, in: tx)
        let read = (
            refused: refusals.isEmpty ? nil : latest.first, lines: Array(latest.dropFirst(refusals.count)),
            fire: try FireSwitch(school: school, for: visit, in: tx),
            call: try RollCall.all(at: school, in: tx).last { $0.isRunning(at: now) },
            record: try Directory.school(school, in: tx),
            found: typed.isEmpty ? [] : try Self.find(typed, at: school, present, for: visit, in: tx)
        )
        let keepsCards: Bool =
            try Directory.decide(visit.viewer, .manageCards, about: .school(school), on: visit.today, in: tx) == .allowed
        list = try InsideList(of: read.record, present: present, now: now, keepsCards: keepsCards, for: visit, in: tx)
        fire = read.fire
        permissions = try PermissionRow.today(at: school, for: visit, in: tx)
        cardTasks = try CardTasksNotice.of(school, keepsCards: keepsCards, for: visit, in: tx)
        rollCall = read.record.flatMap { read.call?.running(at: $0, for: visit) }
        rollCallAddress = Routes.address("/access/roll-call", query: ["school": school, "building": read.call?.building])
        (refused, lines) = (read.refused, read.lines)
        self.log = Routes.address("/access/schools/{school}/log", school)
        found = Array(read.found.prefix(Self.maximumFound))
        if read.found.count > Self.maximumFound {
            searchNote = visit.tr("Not all are shown: type more of the name.")
        } else {
            searchNote = !typed.isEmpty && found.isEmpty ? visit.tr("Nobody is found. Check the name, class or card.") : nil
        }
    }

    private static func find(
        _ typed: String, at school: UUID, _ present: PeopleInside, for visit: Visit, in tx: borrowing Transaction
    ) throws -> [Found] {
        let search = try GateSearch(typed, at: school, on: visit.today, in: tx)
        let inside: [UUID: Date] = present.since
        func state(_ since: Date?) -> String {
            since.map { visit.tr("at school since %@", visit.format.time($0)) } ?? visit.tr("not in the building")
        }
        let restricted: [UUID: [PersonRecord]] = try Directory.restrictedParents(of: search.people.map(\.id), on: visit.today, in: tx)
        let people = search.people.map { person in
            Found(
                id: person.id.text, name: person.listedName ?? visit.tr("Name not known"),
                group: visit.group(of: person),
                isInside: inside[person.id] != nil,
                state: present.state(of: person.id, for: visit) ?? state(nil),
                address: Routes.address("/access/schools/{school}/log", school, query: ["who": person.name?.full]),
                restriction: restricted[person.id].map { RestrictedPickups.warning(against: $0, visit) },
                pupilPage: person.isPupil && !person.hasLeft && !person.isFinishingDay
                    ? Routes.address("/identity/people/{person}", person.id) : nil)
        }
        let visitors = try Visitor.all(at: school, on: visit.today, in: tx).filter { search.fits($0.facts.name) }.map { visitor in
            Found(
                id: visitor.id.text, name: visitor.facts.name, group: visit.tr("visitor"), isInside: visitor.isInside,
                state: state(visitor.isInside ? visitor.enteredAt : nil), address: nil)
        }
        let all = people + visitors
        return all.filter(\.isInside) + all.filter { !$0.isInside }
    }
}
