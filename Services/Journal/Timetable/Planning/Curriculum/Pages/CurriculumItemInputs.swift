import Foundation
import Web

/// The fields of one item of the curriculum.
struct CurriculumItemInputs: Inputs {
    /// The form's idempotency token, from which a new item gets its identifier.
    let token: Input<UUID?> = Input.identifier("id").optional
    /// The item that is changed; absent for a new one.
    let item: Input<UUID?> = Input.identifier("item").optional
    let schoolClass: Input<UUID> = Input.identifier("class")
    let subject: Input<String> = Input.typedSubject
    let hours: Input<Int> = Input.halfHours("hours").checked(Input.wrongHours) { hours, _ in hours > 0 }
    let teachers: Input<[UUID]> = Input.teachersOfLesson("teacher", .tr("Teacher"))
    let second: Input<[UUID]> = Input.teachersOfLesson("second", .tr("One more teacher"))
    let group: Input<String> = Input.line(
        "group", .tr("Subgroup"), maximumLength: 80, hint: .tr("Empty for the whole class. Each subgroup has a row of its own: 1, 2.")
    ).or("")
    let rooms: Input<String> = Input.line(
        "rooms", .tr("Rooms"), maximumLength: 400, hint: .tr("Separate them with commas. A lesson takes one that is free.")
    ).or("")
    let doubles: Input<Int> = Input.whole("doubles", .tr("Double lessons a week"), in: 0...(CurriculumItem.maximumHours / 2)).or(0)
    let block: Input<String> = Input.line(
        "block", .tr("Block of subjects"), maximumLength: 80,
        hint: .tr("Rows with one block name are held at one hour, such as profile groups. Subgroups of one subject need no block.")
    ).or("")
    let others: Input<[UUID]> = Input.identifier("with").many
    let remove: Input<Bool> = Input.tick("remove")
}

/// The hours and teachers of all items of a class.
struct ClassCurriculumInputs: Inputs {
    let schoolClass: Input<UUID> = Input.identifier("class")
    let hours: Input<Int> = Input.halfHours("hours-{row}")
    let teachers: Input<[UUID]> = Input.teachersOfLesson("teacher-{row}", .tr("Teacher"))
    /// What the page showed, so that a field that was left alone does not undo a colleague's change.
    let shownHours: Input<Int> = Input.halfHours("was-hours-{row}").or(0)
    let shownTeachers: Input<[UUID]> = Input.teachersOfLesson("was-teacher-{row}", .tr("Teacher"))
}

/// The classes whose weekdays are chosen.
struct ClassWeekdaysInputs: Inputs {
    let classes: Input<[UUID]> = Input.identifier("classes").many
    let weekdays: Input<[Int]> = Input.whole("weekdays", in: 1...7).many
}

/// How many lessons a room takes at once.
struct RoomCapacityInputs: Inputs {
    let room: Input<String> = Input.line("room", .tr("Room"), maximumLength: 400, keepsSpaces: true)
    let lessons: Input<Int> = Input.whole("lessons", .tr("Lessons at once"), in: 1...9)
}

extension Input<Int> {
    fileprivate static var wrongHours: Phrase { .tr("Write whole or half hours up to %@, such as 3 or 0.5.", CurriculumItem.maximumHours) }

    /// Returns an input for weekly hours, whose value is the number of lessons in two weeks.
    fileprivate static func halfHours(_ name: String) -> Input {
        Input<String>.line(name, .tr("Hours a week"), maximumLength: 12).assisted(inputMode: "decimal")
            .converted(wrongHours, read: CurriculumItem.halfHours, written: CurriculumItem.text)
            .explained(wrongHours)
    }
}
