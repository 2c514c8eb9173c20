import Events
import Files
import Foundation
import Kernel
import Web

/// The files, the tick and the other classes that stand under a lesson's homework, for the partials `homework/task` and `homework/share`.
struct LessonTaskPanel: Encodable, Sendable, Equatable {
    struct File: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        let address: String
        let isRemoved: Bool
    }

    /// A task that is handed in for a substitute's lesson.
    struct DueWork: Encodable, Sendable, Equatable {
        let text: String
        let address: String
    }

    /// Another class of the teacher.
    struct Row: Encodable, Sendable, Equatable {
        let group: UUID
        let title: String
        let lessons: [Field.Choice]
        /// What its lesson has from this one; nil for nothing.
        var given: String?
        /// What its lesson has instead of this one's topic or homework.
        var differences: [String] = []
        /// The address of that lesson; nil if there is nothing to say about it.
        var address: String?
        /// Whether the teacher has pressed for this class, so that a saved page says what came of it.
        var wasChosen: Bool = false
    }

    struct Sharing: Encodable, Sendable, Equatable {
        /// The classes of the same grade, and those that the teacher has chosen.
        let near: [Row]
        let far: [Row]
        /// The value of the button that takes all copies back; nil unless there are several.
        let all: UUID?
        let wrong: String?
    }

    /// The label of the button that says there is no homework; nil if the lesson is closed or has homework.
    let nothingSet: String?
    /// What that button stores, and typing in the field replaces.
    let nothingSetText: String = HomeworkText.nothingSet
    let files: [File]
    /// Nil if the lesson is closed.
    let upload: Field?
    let largestFile: Int = AttachedFile.mostOfOne
    /// What the files of one form may weigh together, which leaves room for its fields.
    let largestUpload: Int = AttachedFile.mostOfForm - 1 << 20
    let tooLarge: String
    /// Nil if the lesson is closed, or the school takes no work.
    let handIn: HandInTick.Shown?
    /// The address of the work that pupils have handed in; nil if none is expected.
    let review: String?
    let dueWork: [DueWork]
    let sharing: Sharing?
    /// Why the form was refused, if the reason is here.
    let refusal: String?

    init(_ classes: OtherClasses, mayWrite: Bool, _ form: FormRenderer) {
        let visit: Visit = form.visit
        let inputs: LessonTaskForm.Fields = LessonTaskForm.inputs
        let key: LessonKey = classes.key
        let task: LessonTask = classes.source
        nothingSet = mayWrite && task.homework == nil ? visit.tr("No homework") : nil
        let removed: [UUID] = form.reader?[inputs.removed] ?? []
        files = task.files.map { file in
            let address: String = classes.learners.address(ofFile: file.id, task: key.lessonID, in: key)
            return File(id: file.id, name: file.name, address: address, isRemoved: removed.contains(file.id))
        }
        var errors: FieldErrors = form.errors
        let reason: String? = errors[inputs.files] ?? errors[inputs.handIn.isTicked] ?? errors[inputs.sharing.isAsked]
        refusal = reason.map { visit.tr("%@ Nothing was saved; what you typed is still here.", $0) }
        // A page cannot give a chosen file back to the browser.
        if errors[inputs.files] == nil, form.reader?[inputs.files]?.isEmpty == false {
            errors[inputs.files] = visit.tr("The files were not saved: choose them again.")
        }
        upload = mayWrite ? FormRenderer(for: visit, typed: form.typed, errors: errors).field(inputs.files) : nil
        tooLarge = visit.tr(
            "A file may have %@ at most, and the files of one saving %@.", visit.format.megabytes(largestFile),
            visit.format.megabytes(largestUpload))
        let offersTick: Bool = mayWrite && task.schoolTakesWork
        let isNew: Bool = offersTick && !HomeworkText.isTask(task.homework)
        let isTicked: Bool = isNew ? HandInTick(key, classes.subject, due: task.due, classes.learners).isUsual() : task.needsSubmission
        handIn = offersTick ? HandInTick.Shown(stored: isTicked, form) : nil
        let hasWork: Bool = task.homework != nil && (task.hasSubmissions || task.needsSubmission && task.schoolTakesWork)
        review = hasWork ? Routes.address("/journal/reviews/{assignment}", key.lessonID) : nil
        dueWork = classes.dueWork.map { DueWork(text: $0.text, address: Routes.address("/journal/reviews/{assignment}", $0.id)) }
        sharing = mayWrite && !classes.targets.isEmpty ? Self.sharing(classes, form) : nil
    }

    private static func sharing(_ classes: OtherClasses, _ form: FormRenderer) -> Sharing {
        var near: [Row] = []
        var far: [Row] = []
        for target in classes.targets {
            let input: Input<UUID?> = ShareLesson.inputs.lesson.row(target.id.text)
            var shown: LessonKey? = target.isParallel ? classes.proposed(in: target) : classes.chosen(in: target)
            if let reader = form.reader, reader.has(input) { shown = target.lessons.first { $0.lessonID == reader[input] } }
            let row: Row = row(target, showing: shown, classes, form.visit)
            if target.isParallel || shown != nil { near.append(row) } else { far.append(row) }
        }
        let hasSeveral: Bool = near.count { $0.given != nil } > 1
        return Sharing(near: near, far: far, all: hasSeveral ? classes.learners.id : nil, wrong: form.errors[ShareLesson.inputs.isAsked])
    }

    private static func row(_ target: OtherClasses.Target, showing shown: LessonKey?, _ classes: OtherClasses, _ visit: Visit) -> Row {
        let origin: UUID = classes.key.lessonID
        let choices: [Field.Choice] = target.lessons.map { lesson in
            let there: LessonTask = classes.task(of: lesson)
            let isFilled: Bool = (there.topic ?? there.homework) != nil && !there.hasAnything(from: origin)
            let title: String = lesson.dayAndHour(nil, visit)
            return Field.Choice(lesson.lessonID.text, isFilled ? visit.tr("%@ (filled in)", title) : title, isChosen: lesson == shown)
        }
        var row: Row = Row(group: target.id, title: target.title, lessons: choices)
        guard let shown else { return row }
        row.wasChosen = classes.chosen(in: target) == shown
        let there: LessonTask = classes.task(of: shown)
        let source: LessonTask = classes.source
        let hasTopic: Bool = there.hasTopic(from: origin)
        let hasHomework: Bool = there.hasHomework(from: origin)
        let isSameHomework: Bool = there.homework == source.homework && there.files.map(\.name) == source.files.map(\.name)
        if hasTopic || hasHomework {
            let parts: [String?] = [
                hasTopic ? visit.tr("Topic").lowercased() : nil, hasHomework ? homework(of: shown, classes, visit) : nil,
            ]
            row.given = visit.tr("Written there: %@.", parts.compactMap(\.self).joined(separator: ", "))
        }
        if !classes.isHeld(shown) { row.differences.append(visit.tr("%@: this lesson is not held. Choose another one.", target.title)) }
        if hasTopic && there.topic != source.topic || hasHomework && !isSameHomework {
            row.differences.append(visit.tr("You have changed this lesson since. Give it again to update the copy."))
        }
        if let topic = there.topic, !hasTopic { row.differences.append(visit.tr("The topic there stays: «%@».", topic)) }
        if let text = there.homework, !hasHomework { row.differences.append(visit.tr("The homework there stays: «%@».", text)) }
        if there.hasSubmissions { row.differences.append(visit.tr("Pupils have handed in work there.")) }
        if row.given != nil || !row.differences.isEmpty, classes.isHeld(shown) {
            row.address = TeacherAddress.gradebook(shown.classID, classes.subject, shown.day, shown.number, group: shown.addressedGroup)
        }
        return row
    }

    /// Returns `задание на 25 ноября`.
    private static func homework(of lesson: LessonKey, _ classes: OtherClasses, _ visit: Visit) -> String {
        let task: LessonTask = classes.task(of: lesson)
        let next: LessonKey? = classes.learners.snapshot.timetable().dueLesson(after: lesson) {
            $0.subject == classes.subject && (lesson.groupID == nil || $0.part?.id == lesson.groupID)
        }
        let when: String = (task.due ?? next?.day).map { visit.tr("for %@", visit.format.date($0)) } ?? visit.tr("for the next lesson")
        return task.needsSubmission ? visit.tr("homework %@, to be handed in through the diary", when) : visit.tr("homework %@", when)
    }
}
