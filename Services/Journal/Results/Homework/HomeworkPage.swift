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
    let className: String
    let accent: String
    let period: String
    let periods: Pager
    let siblings: LinkRow?
    let parts: LinkRow
    /// In their alphabet.
    let subjects: [Subject]
    let isEmpty: Bool
}

extension HomeworkPage {
    init(for visit: Visit, _ database: Database) async throws {
        let (child, viewer, today) = (try visit.uuid("child"), visit.viewer, visit.today)
        let (record, periods, period, marks, siblings, tabs) = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let periods = StudyPeriods(try SchoolCalendar.of(school: record.schoolID, in: tx), grade: record.className?.grade, today: today)
            let period = periods.period(visit.query(PeriodSwitch.input)) ?? periods.period(on: today)
            return (
                record, periods, period, try WorkMark.of([child], from: period.starts, to: period.ends, today: today, in: tx),
                viewer.isPupil ? [] : try Directory.children(of: viewer, .seeMarks, at: visit.now, in: tx),
                try ResultTabs(of: child, for: visit, in: tx)
            )
        }
        let head = ResultHead(record)
        title = visit.tr("Homework")
        name = head.name
        className = head.className
        accent = head.accent
        self.period = period.title(visit)
        self.periods = PeriodSwitch.pager(periods, period, visit)
        self.siblings = ChildSwitch.row(siblings, current: child, page: "results/homework", query: "?period=\(period.key)", visit)
        parts = tabs.row(.homework, period, visit)
        subjects = Dictionary(grouping: marks.filter(\.isHomework), by: \.subject).sorted { $0.key < $1.key }.map { subject, marks in
            Subject(name: subject, works: marks.reversed().map { ReportCardPage.work($0, visit) })
        }
        isEmpty = subjects.isEmpty
    }
}
