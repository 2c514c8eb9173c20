import Foundation
import Kernel
import Postgres
import Web

/// The guard's list of cards to block or allow in systems that keep their own lists (GA-7).
///
/// A tick moves nothing on the page, so that the second press of a double click cannot tick another card.
struct CardTasksPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let task: String
        let number: String
        /// The holder, the number as the system writes it, and since when the task waits.
        let details: String
        let isDone: Bool
    }

    struct Batch: Encodable, Sendable, Equatable {
        let list: String
        let did: String
        let heading: String
        let places: String
        let button: String
        /// What a ticked task says in place of the button.
        let doneText: String
        let isFinished: Bool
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
    let undoAddress: String
    /// The Unix time of this page, and its number, which every form sends back.
    let drawn: Int
    let pageNumber: Int
    let batches: [Batch]
    let pager: Pager?
}

extension CardTasksPage {
    static let page = Input.whole("page", in: 1...10_000)
    static let pageSize: Int = 20

    /// The first page has one address only, because the browser keeps its place only at an unchanged address.
    static func address(of school: UUID, page: Int) -> String {
        guard page > 1 else { return Routes.address("/access/schools/{school}/card-tasks", school) }
        return Routes.address("/access/schools/{school}/card-tasks", school, query: ["page": page])
    }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let asked: Int = visit.query(Self.page) ?? 1
        let now: Date = visit.now
        let read = try await database.read { tx in
            let batches: [CardTask.Batch] = try CardTask.batches(at: school, withDoneAt: now, in: tx)
            let total: Int = batches.map { $0.count + $0.done }.reduce(0, +)
            let pages: Int = max(1, (total + Self.pageSize - 1) / Self.pageSize)
            let tasks: [CardTask] = try CardTask.some(
                Self.pageSize, after: (min(asked, pages) - 1) * Self.pageSize, at: school, withDoneAt: now, in: tx)
            let holders: [UUID: Reader] = try Reader.these(tasks.compactMap(\.holder), at: school, in: tx)
            return (batches: batches, pages: pages, tasks: tasks, holders: holders)
        }
        title = visit.tr("Cards in other systems")
        address = Routes.address("/access/schools/{school}/card-tasks", school)
        allAddress = Routes.address("/access/schools/{school}/card-tasks/all", school)
        undoAddress = Routes.address("/access/schools/{school}/card-tasks/undo", school)
        drawn = Int(now.timeIntervalSince1970)
        batches = read.batches.compactMap { batch -> Batch? in
            let tasks: [CardTask] = read.tasks.filter { $0.list == batch.list && $0.shouldOpen == batch.shouldOpen }
            guard !tasks.isEmpty else { return nil }
            let all: String =
                batch.shouldOpen ? visit.tr("Tick all as allowed: %@", batch.count) : visit.tr("Tick all as blocked: %@", batch.count)
            return Batch(
                list: batch.list.text, did: batch.shouldOpen ? "allowed" : "blocked", heading: batch.title(visit), places: batch.places,
                button: batch.shouldOpen ? visit.tr("Tick as allowed") : visit.tr("Tick as blocked"),
                doneText: batch.shouldOpen ? visit.tr("Allowed there") : visit.tr("Blocked there"), isFinished: batch.count == 0,
                rows: tasks.map { task in Row(task, of: task.holder.flatMap { read.holders[$0] }, in: batch.system, visit) },
                all: batch.count + batch.done > 1 ? all : nil, revision: batch.revision)
        }
        let shown: Int = min(asked, read.pages)
        pageNumber = shown
        func link(_ page: Int) -> String? {
            (1...read.pages).contains(page) ? Self.address(of: school, page: page) : nil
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
        isDone = task.isDone
        // The class of a pupil who has moved is another school's.
        let className: String? = holder.flatMap { $0.hasLeft ? nil : $0.className?.description }
        let there: String? = task.systemNumber.flatMap { $0 == task.written ? nil : "\(system): \($0)" }
        let parts: [String?] = [holder?.listedName, className, there, visit.format.moment(task.since, now: visit.now)]
        details = parts.compactMap(\.self).joined(separator: " · ")
    }
}
