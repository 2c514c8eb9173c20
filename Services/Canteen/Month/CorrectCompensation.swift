import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The forms that correct closed months of compensation (SM-10, SM-12). Each stores only the sum that its reader saw.
struct CorrectCompensation {
    /// Strikes closed days out, or puts them back.
    struct Days: Inputs {
        let child: Input<UUID> = .identifier("child")
        let days: PeriodInput = StrikeOutDays.inputs.days
        let change: Input<ClosedCompensation.Change> = .choice(
            "change", .tr("What to do"),
            among: [("strike", .strike, .tr("Strike out days")), ("restore", .restore, .tr("Put the days back"))])
        let reason: Input<String> = CorrectCompensation.reason("reason")
        let shown: Input<Money?> = CorrectCompensation.shown("kopecks")
    }

    /// Follows documents and calendar for one child, or declines to.
    struct Recount: Inputs {
        let child: Input<UUID> = .identifier("pupil")
        let keeps: Input<Bool> = .tick("keep")
        let reason: Input<String> = CorrectCompensation.reason("why")
        let shown: Input<Money?> = CorrectCompensation.shown("difference")
    }

    static let days: Days = Days()
    static let recount: Recount = Recount()

    let database: Database

    /// Answers a form without the right sum with the preview.
    func correctDays(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let inputs: Days = Self.days
        let (child, period, change, reason, shown) = try await visit.formReader().read(
            inputs.child, inputs.days, inputs.change, inputs.reason, inputs.shown)
        try await database.transaction { tx in
            let (closed, person) = try Self.find(child, inputs.child, at: school, visit, in: tx)
            guard period.upperBound < closed.firstOpen.first else {
                let open: String = closed.firstOpen.period(visit)
                throw FieldErrors(inputs.days.last, visit.tr("The list of %@ is open: change its days there.", open))
            }
            let decisions: [ClosedCompensation.Decision] = closed.decisions(change, of: person, in: period)
            if decisions.isEmpty {
                // A confirmation that is sent twice has nothing left to do.
                guard shown == nil else { return }
                throw FieldErrors(
                    inputs.days.first,
                    change == .strike
                        ? visit.tr("None of these days is compensated in the closed lists of the last year.")
                        : visit.tr("None of these days is struck out and covered by a document."))
            }
            guard shown == decisions.map(\.amount).total else {
                throw FieldErrors(inputs.shown, visit.tr("Check the correction and confirm it"))
            }
            try closed.record(decisions, reason: reason, by: visit.viewer.personID, at: visit.now, in: tx)
        }
        return Self.saved(at: school)
    }

    func recount(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let inputs: Recount = Self.recount
        let (child, keeps, reason, shown) = try await visit.formReader().read(
            inputs.child, inputs.keeps, inputs.reason, inputs.shown)
        try await database.transaction { tx in
            let (closed, person) = try Self.find(child, inputs.child, at: school, visit, in: tx)
            let proposed: [ClosedCompensation.Decision] = closed.decisions(.recount, of: person)
            guard !proposed.isEmpty else { return }
            guard shown == proposed.map(\.amount).total else {
                throw FieldErrors(inputs.shown, visit.tr("The difference has just changed. Look at it again."))
            }
            try closed.record(
                keeps ? closed.decisions(.keep, of: person) : proposed, reason: reason, by: visit.viewer.personID,
                at: visit.now, in: tx)
        }
        return Self.saved(at: school)
    }

    /// Locks the school's months and finds a child by the id on the user's own page, which may be an alias.
    private static func find(
        _ child: UUID, _ input: Input<UUID>, at school: UUID, _ visit: Visit, in transaction: borrowing Transaction
    ) throws -> (closed: ClosedCompensation, person: UUID) {
        try BookedMonth.lock(school, in: transaction)
        let closed: ClosedCompensation? = try ClosedCompensation(of: school, today: visit.today, in: transaction)
        let people: [UUID] = closed?.children ?? []
        let ids: [UUID] = try CompensationList.identifiers(of: people, at: school, for: visit, in: transaction)
        guard let closed, let place = ids.firstIndex(of: child) else { throw FieldErrors(input, visit.tr("Choose one.")) }
        return (closed, people[place])
    }

    private static func reason(_ name: String) -> Input<String> {
        .line(name, .tr("Reason for the correction"), maximumLength: 200, hint: .tr("It is printed on the list."))
    }

    /// The sum of a preview, in kopecks and with its sign.
    private static func shown(_ name: String) -> Input<Money?> {
        Input.line(name, maximumLength: 17)
            .converted(.tr("Choose one."), read: { Int64($0).map(Money.init(kopecks:)) }, written: { "\($0.kopecks)" })
            .optional
    }

    private static func saved(at school: UUID) -> Answer {
        .seeOther(Routes.address("/canteen/schools/{school}/compensation/corrections", school, query: ["saved": 1]))
    }
}
