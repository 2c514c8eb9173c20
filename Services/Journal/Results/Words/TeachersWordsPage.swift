import Directory
import Foundation
import Kernel
import Postgres
import Web

/// «Замечания» and «Комментарии»: everything that teachers wrote about a pupil in a period, apart from each other. Remarks are there for
/// those alone whom the one decision lets read them (JR-15); comments for the pupil as well (JR-16).
struct TeachersWordsPage: Page {
    struct Word: Encodable, Sendable, Equatable {
        let day: String
        let text: String
        /// Who wrote it, and in which subject.
        let by: String
    }

    static let template = "results/words"
    let title: String
    let section = "results"
    let name: String
    let className: String
    let accent: String
    let period: String
    let periods: Pager
    let siblings: LinkRow?
    let parts: LinkRow
    let remarks: [Word]
    let hasRemarks: Bool
    let comments: [Word]
    let hasComments: Bool
    let isEmpty: Bool
}

extension TeachersWordsPage {
    /// - Parameter tab: `.remarks` leaves the comments out.
    init(for visit: Visit, _ database: Database, tab: ResultTab = .words) async throws {
        let (child, viewer, today) = (try visit.uuid("child"), visit.viewer, visit.today)
        let (record, periods, period, words, siblings, tabs) = try await database.read { tx in
            guard let record = try Directory.child(child, in: tx) else { throw Problem.notFound }
            let periods = StudyPeriods(try SchoolCalendar.of(school: record.schoolID, in: tx), grade: record.className?.grade, today: today)
            let period = periods.period(visit.query(PeriodSwitch.input)) ?? periods.period(on: today)
            let tabs = try ResultTabs(of: child, for: visit, in: tx)
            let all = try Remark.of([child], from: period.starts, to: period.ends, withRemarks: tabs.may(.seeRemarks), in: tx)
            let permission: Permission = tab == .words ? .seeDiary : .seeRemarks
            return (
                record, periods, period, all.filter { $0.isForParentsOnly || tab == .words },
                viewer.isPupil ? [] : try Directory.children(of: viewer, permission, at: visit.now, in: tx), tabs
            )
        }
        let head = ResultHead(record)
        title = tabs.title(tab, visit)
        name = head.name
        className = head.className
        accent = head.accent
        self.period = period.title(visit)
        self.periods = PeriodSwitch.pager(periods, period, visit)
        self.siblings = ChildSwitch.row(siblings, current: child, page: "results" + tab.rawValue, query: "?period=\(period.key)", visit)
        parts = tabs.row(tab, period, visit)
        func shown(_ isForParentsOnly: Bool) -> [Word] {
            words.filter { $0.isForParentsOnly == isForParentsOnly }.sorted { ($0.day, $0.at) > ($1.day, $1.at) }.map {
                Word(
                    day: visit.format.date($0.day, thisYear: today.year), text: $0.text,
                    by: [$0.by, $0.subject].compactMap(\.self).joined(separator: ", "))
            }
        }
        remarks = shown(true)
        hasRemarks = !remarks.isEmpty
        comments = shown(false)
        hasComments = !comments.isEmpty
        isEmpty = words.isEmpty
    }
}
