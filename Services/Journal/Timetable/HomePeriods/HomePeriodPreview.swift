import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a form about a period at home would do, with the button that does it.
struct HomePeriodPreview: Encodable, Sendable, Equatable {
    struct Count: Encodable, Sendable, Equatable {
        let name: String
        let value: Int
    }

    /// A field of the form that was previewed.
    struct Sent: Encodable, Sendable, Equatable {
        let name: String
        let value: String
    }

    let heading: String
    private(set) var counts: [Count] = []
    private(set) var notes: [String] = []
    private(set) var warnings: [String] = []
    /// The address of Canteen's fragment about the portions; nil where days return to the school.
    private(set) var portions: String?
    /// The address of Ledger's fragment about the meals that are charged already; nil where the period can contradict none.
    private(set) var charges: String?
    private(set) var displaced: DisplacementView?
    let action: String
    let sent: [Sent]
    let button: String
}

extension HomePeriodPreview {
    /// Adds what happens to the days that the period gains.
    mutating func addGained(_ effect: HomePeriodEffect, _ snapshot: TimetableSnapshot, _ visit: Visit, in tx: borrowing Transaction) throws
    {
        let period: HomePeriod = effect.period
        addPupilsAndDays(effect, visit)
        switch period.kind {
        case .holidays: counts.append(Count(name: visit.tr("Lessons that leave the timetable"), value: effect.gone.count))
        case .suspended: counts.append(Count(name: visit.tr("Lessons that are cancelled"), value: effect.gone.count))
        case .remote, .mayStayHome, .taughtAtHome:
            if period.pupilID == nil { counts.append(Count(name: visit.tr("Lessons that stay"), value: effect.lessons.count)) }
        }
        let keepsMarks: Bool = visit.keepsMarks(at: snapshot.days.school)
        let further: [Count] = [
            Count(name: visit.tr("Recorded lessons that stay, with their marks"), value: keepsMarks ? effect.recorded.count : 0),
            Count(name: visit.tr("Joint lessons that go on for other classes"), value: effect.joint.count),
            Count(name: visit.tr("Announced class tests that need another day"), value: keepsMarks ? effect.tests : 0),
        ]
        counts += further.filter { $0.value > 0 }
        if keepsMarks, !effect.gone.isEmpty { notes.append(visit.tr("The topics of lesson plans move to the next lessons.")) }
        if period.kind == .taughtAtHome { notes.append(visit.tr("The pupil stays in his class. His curriculum sets his lessons.")) }
        if effect.days.lowerBound < visit.today { notes.append(visit.tr("The period holds for the days already past too.")) }
        if effect.schoolDays == 0 { warnings.append(visit.tr("There is no school day for these pupils among these days.")) }
        try addOverlaps(effect.overlaps, snapshot.days.entered, visit, in: tx)
        guard period.pupilID != nil || !period.classIDs.isEmpty else { return }
        let address: String = Routes.address(
            "/canteen/schools/{school}/home-portions", snapshot.days.school,
            query: ["first": effect.days.lowerBound, "last": effect.days.upperBound, "shift": period.shift, "pupil": period.pupilID])
        portions = address + period.classIDs.map { "&class=\($0.text)" }.joined() + "&kind=\(period.kind.rawValue)"
        addCharges(effect, at: snapshot.days.school, isLost: false, visit)
    }

    private mutating func addCharges(_ effect: HomePeriodEffect, at school: UUID, isLost: Bool, _ visit: Visit) {
        let period: HomePeriod = effect.period
        guard period.kind != .mayStayHome, effect.days.lowerBound <= visit.today else { return }
        let losing: UUID? = isLost ? period.id : nil
        let touched: String = Routes.address(
            "/ledger/schools/{school}/touched-charges/home", school,
            query: [
                "first": effect.days.lowerBound, "last": effect.days.upperBound, "shift": period.shift, "pupil": period.pupilID,
                "period": losing,
            ])
        charges = touched + period.classIDs.map { "&class=\($0.text)" }.joined()
    }

    /// Adds what happens to the days that the period loses.
    mutating func addLost(_ effect: HomePeriodEffect, _ snapshot: TimetableSnapshot, _ visit: Visit, in tx: borrowing Transaction) throws {
        addPupilsAndDays(effect, visit)
        if ClosedDays.Closure(effect.period.kind) != nil {
            counts.append(Count(name: visit.tr("Lessons that return"), value: effect.gone.count))
        }
        notes.append(visit.tr("Meal orders for these days count again, unless ordering has closed."))
        addCharges(effect, at: snapshot.days.school, isLost: true, visit)
        if effect.days.lowerBound < visit.today { warnings.append(visit.tr("The period no longer explains the days already past.")) }
        try addOverlaps(effect.overlaps, snapshot.days.entered, visit, in: tx)
    }

    /// Adds what saving the period, as it is given, does to prepared lessons, due days and tests.
    mutating func addDisplaced(by period: EnteredPeriod, _ snapshot: TimetableSnapshot, _ visit: Visit, in tx: borrowing Transaction) throws
    {
        guard ClosedDays.Closure(period.kind) != nil, visit.keepsMarks(at: snapshot.days.school) else { return }
        var draft: SchoolDaysDraft = snapshot.days
        draft.entered.removeAll { $0.id == period.id }
        if !period.isWithdrawn { draft.entered.append(period) }
        let before: SchoolTimetable = snapshot.timetable()
        displaced = try DisplacementView.of(
            visit.tr("Tests, homework and topics that move"), from: before, to: before.following(draft), visit, in: tx)
    }

    private mutating func addPupilsAndDays(_ effect: HomePeriodEffect, _ visit: Visit) {
        if effect.period.pupilID == nil { counts.append(Count(name: visit.tr("Pupils concerned"), value: effect.pupils)) }
        counts.append(Count(name: visit.tr("School days concerned"), value: effect.schoolDays))
        guard effect.daysBeyondTerms > 0 else { return }
        warnings.append(
            visit.tr(
                "Days outside the entered school year: %@. Weekdays count as school days there, but have no lessons yet.",
                effect.daysBeyondTerms))
    }

    private mutating func addOverlaps(
        _ others: [HomePeriod], _ entered: [EnteredPeriod], _ visit: Visit, in tx: borrowing Transaction
    ) throws {
        guard !others.isEmpty else { return }
        let names: HomePeriodNames = try HomePeriodNames(
            for: entered.filter { one in others.contains { $0.id == one.id } }.map(\.whom), in: tx)
        for other in others {
            // Holidays that follow from a grade's terms were not entered as a period.
            let plain: String =
                "\(HomePeriodNames.title(of: other.kind, visit)): \(HomePeriodNames.text(of: other.first...other.last, visit))"
            let line: String = entered.first { $0.id == other.id }.map { names.line(of: $0, visit) } ?? plain
            warnings.append(visit.tr("Another period holds on these days too. %@.", line))
        }
        notes.append(visit.tr("Where periods overlap, the one that leaves the least of the school day counts."))
    }
}
