import Directory
import Foundation
import Postgres
import Web

/// The routes by which the guard reads and ticks his card tasks.
struct CardTasksForm {
    private static let list = Input.identifier("list")
    private static let opens = Input.choice("did", among: [("blocked", false, nil), ("allowed", true, nil)])
    private static let task = Input.identifier("task")
    private static let revision = Input.whole("revision", in: 0...Int(Int32.max))
    /// The Unix time at which the form's page was drawn.
    private static let drawn = Input.whole("drawn", in: 0...10_000_000_000).optional
    private static let page = CardTasksPage.page.or(1)

    let database: Database

    func add(to book: inout RouteBook) {
        let school: RouteSubject = .school(parameter: "school")
        let path: String = "/access/schools/{school}/card-tasks"
        book.page(path, .manageCards, about: school, inputs: CardTasksPage.page) { try await CardTasksPage(for: $0, database) }
        book.post(path, .manageCards, about: school, inputs: Self.list.and(Self.opens, Self.task, Self.drawn, Self.page)) { visit in
            try await tick(visit) { reader in reader[Self.task].map { .one($0) } }
        }
        book.post(path + "/undo", .manageCards, about: school, inputs: Self.list.and(Self.opens, Self.task, Self.drawn, Self.page)) {
            visit in
            try await tick(visit) { reader in reader[Self.task].map { .undo($0) } }
        }
        book.post(path + "/all", .manageCards, about: school, inputs: Self.list.and(Self.opens, Self.revision, Self.drawn, Self.page)) {
            visit in
            try await tick(visit) { reader in reader[Self.revision].map { .all(asOf: $0) } }
        }
    }

    private func tick(_ visit: Visit, _ read: (FormReader) -> TickCardTasks.Which?) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        guard let list = reader[Self.list], let opens = reader[Self.opens], let which = read(reader) else { throw Problem.badRequest }
        let drawn: Int? = reader[Self.drawn]
        let tick: TickCardTasks = TickCardTasks(
            school: school, list: list, which: which, opens: opens, now: visit.now,
            drawnAt: drawn.map { Date(timeIntervalSince1970: TimeInterval($0)) })
        try await database.transaction { try tick.run(in: $0) }
        return .seeOther(CardTasksPage.address(of: school, page: reader[Self.page] ?? 1))
    }
}
