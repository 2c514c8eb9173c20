import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The guard writes down a passage of somebody without a card.
struct ByHandForm {
    struct Fields: Inputs {
        let person = Input.identifier("person")
        let way = Input.choice("way", of: [Direction.entered, .left])
        /// The time of the passage; now if left empty.
        let at = Input.time("at", .tr("At what time"), hint: .tr("Only when you write it down later."))
            .checked(.tr("Write a time that has passed today.")) { time, visit in visit.zone.date(visit.today, time) <= visit.now }
            .optional
    }

    static let inputs = Fields()
    let database: Database
    let outbox: Outbox

    func write(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let now = visit.now
        let today = visit.today
        let outbox = outbox
        // All three are the page's own: nobody types them.
        guard let (person, way, earlier) = try? reader.read(Self.inputs.person, Self.inputs.way, Self.inputs.at) else {
            throw Problem.badRequest
        }
        let time = earlier.map { visit.zone.date(visit.today, $0) } ?? now
        let entry = EnterByHand(
            person: person, school: school, direction: way, place: visit.tr("the guard's desk, written down by hand"))
        let outcome = try await database.transaction { tx -> EnterByHand.Outcome in
            // Whoever has left with books is a reader of the library still, and has no business behind the gate.
            guard let known = try Reader.reader(person, at: school, on: today, in: tx), !known.hasLeft else { throw Problem.notFound }
            return try entry.run(at: time, writtenAt: now, in: tx, outbox: outbox)
        }
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/schools/{school}/by-hand", school, query: ["done": outcome.rawValue, "person": person]))
    }

    func add(to book: inout RouteBook) {
        let form = self
        let database = database
        let school = RouteSubject.school(parameter: "school")
        let path = "/access/schools/{school}/by-hand"
        book.page(path, .watchGate, about: school, inputs: ByHandPage.query) { try await ByHandPage(for: $0, database) }
        book.post(path, .watchGate, about: school, inputs: Self.inputs) { try await form.write($0) }
    }
}
