import Foundation
import Kernel
import Web

/// Which teacher does not come, and when.
struct AbsentTeacherInputs: Inputs {
    let teacher = Input.identifier("teacher", .tr("Who does not come")).explained(.tr("Choose the teacher."))
    /// The days of absence. The last day may be left empty for a single day, the usual case.
    let days = PeriodInput(
        .nearDay("from", .tr("First day")), .nearDay("until", .tr("Last day"), hint: .tr("Nothing means one day.")),
        maximumDays: AbsentTeacherReading.longest, mayBeOneDay: true, error: .tr("Not before the first day, and within two months."))
    let reason = Input.choice("reason", .tr("Reason"), of: AbsentTeacher.Reason.allCases) { .tr($0.english) }.optional

    /// The field for the reason, which may stay unknown for now.
    func reasonField(_ stored: AbsentTeacher.Reason?, _ form: FormRenderer) -> Field {
        form.field(
            reason, stored, among: AbsentTeacher.Reason.allCases.map { ($0, form.visit.tr($0.english)) },
            blank: form.visit.tr("not known yet"), id: "absence-reason")
    }
}

/// What becomes of the lessons of an absent teacher, a row for each.
struct DecisionInputs: Inputs {
    let decision = input("do-{row}")
    /// What was decided when the page was made.
    let was = input("was-do-{row}")
    /// The teacher who gets every lesson that is still undecided and that she can hold.
    let substitute: Input<UUID?> = Input.identifier("substitute").optional
    /// The substitute whose lessons become undecided again, except those that she has recorded.
    let withdrawn: Input<UUID?> = Input.identifier("withdrawn").optional

    private static func input(_ name: String) -> Input<Decision> {
        Input.line(name, maximumLength: 60).converted(.tr("Choose one."), read: { Decision($0) }, written: \.text).or(Decision.none)
    }
}

/// The form that changes one lesson on one day.
struct ChangedLessonInputs: Inputs {
    let edit = LessonEdit.inputs
    /// The ID of the other group's lesson that this one joins.
    let together = Input.identifier("together", .tr("Together with a group")).optional
    /// Whether to swap with the lesson that is at the new hour.
    let swap = Input.yesWhenSent("swap")
}
