import Foundation
import Web

/// The fields of the forms about plans. All of them name their gradebook's subject in the address.
enum PlanInputs {
    struct Upload: Inputs {
        let text = Input.text(
            "text", .tr("A table from Word or Excel"), maximumLength: 400_000, hint: .tr("Copy it with its head and paste it here.")
        ).optional
        let file = Input.file(
            "file", .tr("Or a file"), accept: ".docx,.odt,.xlsx,.xls,.ods,.csv,.txt,.html",
            hint: .tr("DOCX, ODT, XLSX, XLS, ODS or CSV.")
        ).optional
    }

    struct Taking: Inputs {
        let plan = PlanInputs.plan
        /// The plan line for the next lesson.
        let line = PlanInputs.line.optional
        /// The other gradebooks of the grade that adopt the plan too.
        let others = Input.identifier("also").many
    }

    struct Joining: Inputs {
        let plan = PlanInputs.plan
        /// The lines that are to share a lesson with the line before them; `split` undoes that.
        let joined = Input.whole("join", in: 2...LessonPlan.longest).many
        let split = Input.whole("split", in: 2...LessonPlan.longest).many
    }

    struct Placing: Inputs {
        let plan = PlanInputs.plan
        let line = PlanInputs.line
        let lesson = Input.line("lesson", .tr("Lesson"), maximumLength: 20).converted(
            .tr("Choose one."), read: { PlanLesson(key: $0) }, written: { $0.key })
    }

    struct Deleting: Inputs {
        let plan = PlanInputs.plan
        let line = PlanInputs.line
    }

    struct Correcting: Inputs {
        let plan = PlanInputs.plan
        let line = PlanInputs.line
        let topic = Input.line("topic", .tr("Topic"), maximumLength: PlanLine.longestText)
        let work = Input.line("work", .tr("Kind of work"), maximumLength: PlanLine.longestWork).assisted(suggestions: "kinds").optional
        let homework = Input.line("homework", .tr("Homework"), maximumLength: PlanLine.longestText).optional
        let minutes = HomeworkMinutes.input
    }

    /// The plan that the page showed.
    static let plan = Input.identifier("plan")
    static let line = Input.whole("line", in: 1...LessonPlan.longest)
    static let firstGrade = Input.whole(
        "minutes", .tr("Minutes of homework a day in the first grade"), in: 0...90, hint: .tr("0: the first grade gets none."))
    static let shownClass = Input.identifier("class").optional

    static let upload = Upload()
    static let taking = Taking()
    static let joining = Joining()
    static let placing = Placing()
    static let deleting = Deleting()
    static let correcting = Correcting()
}
