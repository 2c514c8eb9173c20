import Directory
import Foundation
import Kernel
import Postgres
import Web

/// «Домашняя работа»: marks of the homework journal that some teachers keep, outside the average (JR-09).
struct HomeworkPage: Page {
    struct Subject: Encodable, Sendable, Equatable {
        let name: String
        let works: [ReportCardPage.Work]
    }

    static let template = "results/homework"
    let title: String
    let section = "results"
    let name: String
    let fullName: String
    let className: String
    let accent: String
    let period: String
    let periods: Pager
    let siblings: LinkRow?
    let parts: LinkRow
    /// The subjects with homework marks, in alphabetical order.
    let subjects: [Subject]
    let isEmpty: Bool
}

extension HomeworkPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (head, marks) = try await database.read(keepingPlans: true) { tx in
            let head = try ResultHead(.homework, for: visit, in: tx)
            let child = head.shown.child
            let period = head.shown.period
            return (head, try WorkMark.of([child], from: period.starts, to: period.ends, today: visit.today, in: tx))
        }
        title = visit.tr("Homework")
        (name, className, accent) = (head.heading.name, head.heading.className, head.heading.accent)
        fullName = head.heading.fullName
        (period, periods, siblings, parts) = (head.period, head.periods, head.siblings, head.parts)
        subjects = Dictionary(grouping: marks.filter(\.isHomework), by: \.subject).sorted { $0.key < $1.key }.map { subject, marks in
            Subject(name: subject, works: marks.reversed().map { ReportCardPage.work($0, visit) })
        }
        isEmpty = subjects.isEmpty
    }
}
