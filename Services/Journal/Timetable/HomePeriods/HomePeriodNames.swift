import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Says periods at home in words for the staff.
struct HomePeriodNames: Sendable {
    private let classes: [UUID: ClassName]
    private let pupils: [UUID: String]

    init(for whom: [EnteredPeriod.Whom], in tx: borrowing Transaction) throws {
        let named: [ClassRecord] = try Directory.classes(whom.flatMap(\.classes), in: tx)
        classes = Dictionary(named.map { ($0.id, $0.name) }) { $1 }
        let ids: [UUID] = Set(whom.compactMap(\.pupil)).sorted()
        let children: [ChildRecord] = ids.isEmpty ? [] : try Directory.children(ids, in: tx)
        pupils = Dictionary(children.map { ($0.id, $0.listedName) }) { $1 }
    }

    static func title(of kind: HomePeriodKind, _ visit: Visit) -> String {
        switch kind {
        case .holidays: visit.tr("Holidays")
        case .suspended: visit.tr("Lessons are suspended")
        case .remote: visit.tr("Lessons are held remotely")
        case .mayStayHome: visit.tr("Pupils may stay at home")
        case .taughtAtHome: visit.tr("Lessons are held at home")
        }
    }

    /// Returns `23–27 ноября`, or the date of a single day.
    static func text(of days: ClosedRange<Day>, _ visit: Visit) -> String {
        guard days.count > 1 else { return visit.format.date(days.lowerBound, thisYear: visit.today.year) }
        return visit.format.days(days.lowerBound, days.upperBound)
    }

    /// Returns `Параллели 1–4, 7 «Б», 2-я смена`, `Вся школа` or a pupil's name.
    func text(of whom: EnteredPeriod.Whom, _ visit: Visit) -> String {
        if let pupil = whom.pupil { return pupils[pupil] ?? "…" }
        var parts: [String] = whom.classes.compactMap { classes[$0] }.sorted().map(\.text)
        if whom.grades.count == 1 { parts.insert(visit.tr("Classes of grade %@", whom.grades[0]), at: 0) }
        if whom.grades.count > 1 { parts.insert(visit.tr("Classes of grades %@", GradeRange.text(whom.grades)), at: 0) }
        if let shift = whom.shift { parts.append(visit.tr("Shift %@", shift)) }
        return parts.isEmpty ? visit.tr("The whole school") : parts.joined(separator: ", ")
    }

    /// Returns `7 «Б». Занятия приостановлены: 23–27 ноября`.
    func line(of period: EnteredPeriod, _ visit: Visit) -> String {
        "\(text(of: period.whom, visit)). \(Self.title(of: period.kind, visit)): \(Self.text(of: period.days, visit))"
    }
}
