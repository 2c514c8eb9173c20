import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Whose results a page shows, as it stands above all of them.
struct ResultHead: Sendable {
    let name: String
    let className: String
    let accent: String

    init(_ child: ChildRecord) {
        name = child.name?.given ?? child.pupilCode
        className = child.className?.description ?? ""
        accent = child.accent.rawValue
    }
}

/// The pages of the section «Успеваемость».
enum ResultTab: String, CaseIterable, Sendable {
    case card = ""
    case homework = "/homework"
    case missed = "/missed"
    case controlWorks = "/control-works"
    case allYears = "/all-years"
    case words = "/words"
    /// The remarks alone, for whom the diary is closed.
    case remarks = "/remarks"

    var name: String {
        switch self {
        case .card: "Report card"
        case .homework: "Homework"
        case .missed: "Missed lessons"
        case .controlWorks: "Control works"
        case .allYears: "All years"
        case .words: "Comments"
        case .remarks: "Remarks"
        }
    }
}

/// Those of the pages that are open to a reader about a child.
struct ResultTabs: Sendable {
    private let child: UUID
    private let powers: Powers

    init(of child: UUID, for visit: Visit, in tx: borrowing Transaction) throws {
        self.child = child
        powers = try Directory.powers(of: visit.viewer, about: [child], at: visit.now, on: visit.today, in: tx)
    }

    func may(_ permission: Permission) -> Bool { powers.may(permission, child) }

    private func isOpen(_ tab: ResultTab) -> Bool {
        switch tab {
        case .card, .homework, .controlWorks, .allYears: may(.seeMarks)
        case .missed: may(.seeAttendance)
        case .words: may(.seeDiary)
        case .remarks: may(.seeRemarks) && !may(.seeDiary)
        }
    }

    func title(_ tab: ResultTab, _ visit: Visit) -> String {
        tab == .words && may(.seeRemarks) ? visit.tr("Remarks and comments") : visit.tr(tab.name)
    }

    func row(_ current: ResultTab, _ period: StudyPeriods.Period, _ visit: Visit) -> LinkRow {
        LinkRow(
            visit.tr("Progress"),
            ResultTab.allCases.filter(isOpen).map {
                .init(
                    title($0, visit), "/journal/children/\(child.text)/results\($0.rawValue)?period=\(period.key)",
                    isCurrent: $0 == current)
            })
    }
}

/// From one period to the next, at the top of every page of results.
enum PeriodSwitch {
    /// The key of a period: `2026-2`, or `2026` for the year.
    static let input = Input.line("period", maximumLength: 10)

    static func pager(_ periods: StudyPeriods, _ period: StudyPeriods.Period, _ visit: Visit, also query: String = "") -> Pager {
        let at = periods.all.firstIndex(of: period) ?? 0
        func address(_ index: Int) -> String? {
            periods.all.indices.contains(index) ? "\(visit.path)?period=\(periods.all[index].key)\(query)" : nil
        }
        return Pager(
            visit.tr("Period"), period.title(visit), before: address(at - 1), visit.tr("The period before"), after: address(at + 1),
            visit.tr("The period after"))
    }
}

/// From one child of a family to the other, on the same page.
enum ChildSwitch {
    /// - Parameter page: the last part of the address: `results`.
    static func row(_ children: [ChildRecord], current: UUID, page: String, query: String = "", _ visit: Visit) -> LinkRow? {
        guard children.count > 1 else { return nil }
        return LinkRow(
            visit.tr("Children"),
            children.map {
                .init(
                    $0.name?.given ?? $0.pupilCode, "/journal/children/\($0.id.text)/\(page)\(query)", isCurrent: $0.id == current,
                    note: $0.className?.description, accent: $0.accent)
            })
    }
}
