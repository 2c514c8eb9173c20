import Foundation
import Kernel
import Postgres
import Web

/// The guard's list of cards to block or allow in systems that keep their own lists (GA-7).
struct CardTasksPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let task: String
        let number: String
        /// The holder, the number as the system writes it, and since when the task waits.
        let details: String
    }

    struct Batch: Encodable, Sendable, Equatable {
        let list: String
        let did: String
        let heading: String
        let places: String
        let button: String
        let rows: [Row]
        /// The words of the button that ticks the whole batch; nil for a single task.
        let all: String?
        let revision: Int
    }

    static let template = "cards/tasks"
    let title: String
    let section = "cards"
    let address: String
    let allAddress: String
    let batches: [Batch]
    let pager: Pager?
}

extension CardTasksPage {
    static let page = Input.whole("page", in: 1...10_000)
    static let pageSize: Int = 20

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let asked: Int = visit.query(Self.page) ?? 1
        let read = try await database.read { tx in
            let batches: [CardTask.Batch] = try CardTask.batches(at: school, in: tx)
            let pages: Int = max(1, (batches.map(\.count).reduce(0, +) + Self.pageSize - 1) / Self.pageSize)
            let tasks: [CardTask] = try CardTask.some(Self.pageSize, after: (min(asked, pages) - 1) * Self.pageSize, at: school, in: tx)
            let holders: [UUID: Reader] = try Reader.these(tasks.compactMap(\.holder), at: school, in: tx)
            return (batches: batches, pages: pages, tasks: tasks, holders: holders)
        }
        title = visit.tr("Cards in other systems")
        address = Routes.address("/access/schools/{school}/card-tasks", school)
        allAddress = Routes.address("/access/schools/{school}/card-tasks/all", school)
        batches = read.batches.compactMap { batch -> Batch? in
            let tasks: [CardTask] = read.tasks.filter { $0.list == batch.list && $0.shouldOpen == batch.shouldOpen }
            guard !tasks.isEmpty else { return nil }
            let all: String =
                batch.shouldOpen ? visit.tr("All are allowed: %@", batch.count) : visit.tr("All are blocked: %@", batch.count)
            return Batch(
                list: batch.list.text, did: batch.shouldOpen ? "allowed" : "blocked", heading: batch.title(visit), places: batch.places,
                button: batch.shouldOpen ? visit.tr("Allowed there") : visit.tr("Blocked there"),
                rows: tasks.map { task in Row(task, of: task.holder.flatMap { read.holders[$0] }, in: batch.system, visit) },
                all: batch.count > 1 ? all : nil, revision: batch.revision)
        }
        let shown: Int = min(asked, read.pages)
        func link(_ page: Int) -> String? {
            (1...read.pages).contains(page) ? Routes.address("/access/schools/{school}/card-tasks", school, query: ["page": page]) : nil
        }
        let steps: Pager = Pager(
            visit.tr("Cards in other systems"), "\(shown) / \(read.pages)", before: link(shown - 1), visit.tr("Previous cards"),
            after: link(shown + 1), visit.tr("Next cards"))
        pager = read.pages > 1 ? steps : nil
    }
}

extension CardTasksPage.Row {
    fileprivate init(_ task: CardTask, of holder: Reader?, in system: String, _ visit: Visit) {
        self.task = task.id.text
        number = task.written
        // The class of a pupil who has moved is another school's.
        let className: String? = holder.flatMap { $0.hasLeft ? nil : $0.className?.description }
        let there: String? = task.systemNumber.flatMap { $0 == task.written ? nil : "\(system): \($0)" }
        let parts: [String?] = [holder?.listedName, className, there, visit.format.moment(task.since, now: visit.now)]
        details = parts.compactMap(\.self).joined(separator: " · ")
    }
}
