import Kernel
import Web

/// Topic and homework below a lesson's keypad.
/// They are saved by the gradebook's form, which also decides between two teachers.
struct KeypadPlan: Encodable, Sendable, Equatable {
    let address: String
    let subject: String
    let fields: [Field]
    /// Hidden fields with the original values of ``fields``, to detect concurrent edits.
    let before: [KeypadPage.Hidden]
    let saved: String?
    /// The address of the page for homework with files, for another day or for some pupils.
    let tasks: String
    let gradebook: String
    let offer: PlanOffer.Shown
    let time: HomeworkTime
    /// What the pupils were set for this lesson before the change of year.
    let carried: [String]
    let task: LessonTaskPanel

    init(_ lesson: KeypadLesson, _ planning: LessonPlanning, _ visit: Visit) {
        carried = planning.carried
        let load = planning.load
        let inputs = GradebookForm.inputs
        let form = FormRenderer(for: visit, typed: nil)
        let learners = lesson.learners
        let key = lesson.key
        let slot = lesson.slot
        let label = load.due.map { visit.tr("Homework for %@", visit.format.date($0)) }
        address = learners.address(key.day, slot.number)
        subject = slot.subject
        task = LessonTaskPanel(planning.classes, mayWrite: lesson.lock.mayWrite, form)
        fields = [form.field(inputs.topic, lesson.written?.topic), form.field(inputs.homework, lesson.written?.homework, label: label)]
        before = fields.map { KeypadPage.Hidden(name: inputs.cells.was($0.name).name, value: $0.value) }
        let minutes = form.field(inputs.minutes, lesson.written?.minutes)
        time = HomeworkTime(
            minutes, was: (inputs.cells.was(minutes.name).name, minutes.value), load, homework: lesson.written?.homework, visit)
        offer = planning.offer.shown(
            lesson.written, hasWork: lesson.works[LessonWork.first]?.title != nil, mayWrite: lesson.lock.mayWrite,
            isSubstitute: learners.only != nil, visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        tasks = learners.homeworkAddress(key.day, slot.number)
        gradebook = lesson.tableAddress
    }
}
