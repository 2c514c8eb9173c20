import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The fields of the form that enters a period at home.
struct HomePeriodInputs: Inputs {
    static let kindsOfClasses: [HomePeriodKind] = [.suspended, .remote, .mayStayHome, .holidays]
    static let kindsOfPupil: [HomePeriodKind] = [.remote, .mayStayHome, .taughtAtHome]
    /// The key of an error about who stays at home, which belongs to no single field.
    static let whom: String = "whom"

    let kind: Input<HomePeriodKind> = Input.choice(
        "kind", .tr("What becomes of the lessons"), of: HomePeriodInputs.kindsOfClasses + [.taughtAtHome])
    let days: PeriodInput = PeriodInput(
        .nearDay("first", .tr("First day")), .nearDay("last", .tr("Last day"), hint: .tr("Leave it empty for a single day.")),
        maximumDays: EnteredPeriod.longest, mayBeOneDay: true)
    let everyone: Input<Bool> = Input.tick("everyone", value: "1")
    let grades: Input<[Int]> = Input.whole("grade", in: 0...13).many
    let classes: Input<[UUID]> = Input.identifier("class").many
    /// Alone it means all classes of the shift; with classes or grades it limits them.
    let shift: Input<Int?> = Input.whole("shift", .tr("Shift"), in: 1...3).optional
    let pupil: Input<UUID?> = Input.identifier("pupil", .tr("Pupil")).optional
    /// Says that the form is the one for a single pupil, even while none is chosen.
    let isForPupil: Input<Bool> = Input.tick("one", value: "1")
    let reason: Input<String?> = Input.line("reason", .tr("Reason"), maximumLength: 200, hint: .tr("Families read it.")).optional
    let order: Input<String?> = Input.line("order", .tr("Number and date of the order"), maximumLength: 80).optional
    /// Saves; without it the answer is a preview.
    let sure: Input<Bool> = Input.tick("sure", value: "1")

    /// Reads a new period, and checks that its classes or its pupil are the school's.
    func period(_ reader: FormReader, _ snapshot: TimetableSnapshot, in tx: borrowing Transaction) throws -> EnteredPeriod {
        let visit: Visit = reader.visit
        let (kind, days, reason, order) = try reader.read(self.kind, self.days, self.reason, self.order)
        let whom: EnteredPeriod.Whom = try self.whom(reader)
        guard (whom.pupil == nil ? Self.kindsOfClasses : Self.kindsOfPupil).contains(kind) else {
            let words: String = whom.pupil == nil ? visit.tr("This is for one pupil only.") : visit.tr("This is for whole classes only.")
            throw FieldErrors(self.kind, words)
        }
        let signature: EnteredPeriod.Signature = EnteredPeriod.Signature(person: visit.viewer.personID, moment: visit.now)
        let period: EnteredPeriod = EnteredPeriod(
            id: .v7(at: visit.now), kind: kind, first: days.lowerBound, last: days.upperBound, whom: whom,
            reason: whom.pupil == nil ? reason : nil, order: order, made: signature, changed: signature)
        try check(period, snapshot, visit, in: tx)
        return period
    }

    private func whom(_ reader: FormReader) throws -> EnteredPeriod.Whom {
        let visit: Visit = reader.visit
        let (everyone, grades, classes, shift, pupil) = try reader.read(self.everyone, self.grades, self.classes, self.shift, self.pupil)
        let namesClasses: Bool = everyone || !grades.isEmpty || !classes.isEmpty || shift != nil
        if let pupil {
            guard !namesClasses else { throw FieldErrors(self.pupil, visit.tr("Choose either classes or one pupil.")) }
            return EnteredPeriod.Whom(pupil: pupil)
        }
        if reader[isForPupil] == true { throw FieldErrors(self.pupil, visit.tr("Choose a pupil who is at the school on these days.")) }
        guard namesClasses else { throw FieldErrors([Self.whom: visit.tr("Choose who stays at home.")]) }
        if everyone { return EnteredPeriod.Whom(shift: shift) }
        return EnteredPeriod.Whom(classes: Set(classes).sorted(), grades: Set(grades).sorted(), shift: shift)
    }

    private func check(_ period: EnteredPeriod, _ snapshot: TimetableSnapshot, _ visit: Visit, in tx: borrowing Transaction) throws {
        let draft: SchoolDaysDraft = snapshot.days
        if let id = period.whom.pupil {
            let stays: [ClassStay] = try Directory.stays(ofPupils: [id], includingComing: true, in: tx)
            guard stays.contains(where: { $0.schoolID == draft.school && period.days.contains(where: $0.includes) }) else {
                throw FieldErrors(pupil, visit.tr("Choose a pupil who is at the school on these days."))
            }
            return
        }
        let present: Set<UUID> = Set(draft.classes.filter { !$0.hasEnded }.map(\.id))
        guard present.isSuperset(of: period.whom.classes) else { throw FieldErrors([Self.whom: visit.tr("Choose who stays at home.")]) }
        guard period.whom.shift != nil else { return }
        let published: HomePeriod = draft.published(period)
        let days: SchoolDays = snapshot.timetable().schoolDays
        guard published.classIDs.contains(where: { id in period.days.contains { days.applies(published, on: $0, to: id) } }) else {
            throw FieldErrors([Self.whom: visit.tr("None of these classes learns in this shift on these days.")])
        }
    }
}

/// The fields of the form that prolongs a period at home or ends it early.
struct LastDayInputs: Inputs {
    let last: Input<Day> = Input.nearDay(
        "last", .tr("Last day"), hint: .tr("A later day prolongs the period, and an earlier one ends it early."))
    /// Saves; without it the answer is a preview.
    let sure: Input<Bool> = Input.tick("sure", value: "1")

    /// Reads a period's new last day.
    func day(_ reader: FormReader, of period: EnteredPeriod) throws -> Day {
        let visit: Visit = reader.visit
        guard !period.isWithdrawn else { throw FieldErrors(last, visit.tr("This period is withdrawn.")) }
        let day: Day = try reader.read(last)
        guard period.first <= day else { throw FieldErrors(last, visit.tr("Not before the first day.")) }
        guard period.first.days(until: day) <= EnteredPeriod.longest else {
            throw FieldErrors(last, visit.tr("At most %@ days after the first day.", EnteredPeriod.longest))
        }
        return day
    }
}
