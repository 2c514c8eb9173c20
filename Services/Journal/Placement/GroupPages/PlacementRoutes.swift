import Directory
import Foundation
import JournalCore
import Kernel
import Messaging
import Postgres
import Web

/// The routes that give subgroups to pupils who have none.
///
/// Whoever admits and moves pupils may choose a missing group. Changing one takes the right to manage groups.
struct PlacementRoutes: Sendable {
    let database: Database
    let outbox: Outbox
    let pages: Pages

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        let path = "/journal/schools/{school}/placement"
        book.page(path, .keepOrders, about: school, inputs: PlacementPage.pupil.and(Input.saved)) {
            try await PlacementPage(for: $0, database)
        }
        book.post(path, .keepOrders, about: school, inputs: PlacementPage.pupil.inQuery.and(GroupChoice.group)) {
            try await place($0)
        }
        book.get(path + "/part", .keepOrders, about: school, inputs: PlacementPage.pupil) { try await ask($0) }
        book.post(path + "/even", .manageGroups, about: school) { visit in
            try await change(visit) { try $0.dealEvenly(in: $1) }
        }
    }

    /// The fragment that Identity shows after an admission or a move; empty if the pupil lacks no subject.
    private func ask(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        var text: String?
        if let id = visit.query(PlacementPage.pupil) {
            let unplaced: UnplacedPupils = try await database.read { tx in
                try UnplacedPupils(SchoolTimetable.of(school: school, in: tx), only: id, today: visit.today, in: tx)
            }
            if let pupil = unplaced.lacking.first?.pupils.first {
                let choice = GroupChoice(pupil, unplaced, isOpen: true, try await FormRenderer(for: visit, errors: nil))
                text = pages.render(choice, template: "groups/ask", language: visit.language)
            }
        }
        return .bytes(Data((text ?? "").utf8), type: "text/html; charset=utf-8")
    }

    private func place(_ visit: Visit) async throws -> Answer {
        guard let pupil = visit.query(PlacementPage.pupil) else { throw Problem.notFound }
        let reader: FormReader = try await visit.formReader()
        let groups: [UUID] = reader.rows(of: GroupChoice.group).compactMap { reader[GroupChoice.group.row($0)] }
        guard !groups.isEmpty else { return .seeOther(UnplacedPupils.address(try visit.uuid("school"), pupil: pupil)) }
        return try await change(visit) { try $0.place(groups.map { (pupil: pupil, group: $0) }, in: $1) }
    }

    /// Changes the school's groups under their lock, publishes them, and leads to those who are still unplaced.
    private func change(
        _ visit: Visit, _ body: @escaping @Sendable (UnplacedPupils, borrowing Transaction) throws -> Void
    ) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        try await database.transaction { [outbox] tx in
            try StudyGroups.lock(school, in: tx)
            let timetable: SchoolTimetable = try SchoolTimetable.of(school: school, in: tx)
            try body(UnplacedPupils(timetable, today: visit.today, in: tx), tx)
            try GroupStates.tell(in: tx, outbox: outbox)
        }
        return .seeOther(UnplacedPupils.address(school, isSaved: true))
    }
}
