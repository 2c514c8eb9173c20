import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// What a press that has passed all its checks is going to write.
struct PressEffect {
    /// The position of the work whose cells it sets.
    let place: Int
    let cells: [UUID: CellEntry]
    /// The work, where the press creates it or gives it a title.
    var work: LessonWork?
    var isCompletion: Bool = false
    /// Why marks of a closed period are corrected.
    var reason: String?
    /// Whether the cells say this already, so that only the press itself is stored.
    var isStored: Bool = false
    /// The name under which the press is stored; nil for one that cannot be undone.
    var name: LessonPress.Name?
    /// The step of the press that it undoes.
    var undoneStep: Int?
    /// Whether it is «Все были».
    var confirmsPresence: Bool = false
    /// Whether its absences come from the gradebook's table, which sends those of parents' notes by itself.
    var isTyped: Bool = false
    /// The pupils of whom it says that they are in the lesson, each with the time at which the page that it answers was read.
    var seen: [UUID: Date] = [:]
    /// The pupils about whom it takes such a word back, before `seen` applies.
    var forgotten: [UUID] = []
    var field: TypedField?

    /// Whether one ``RecordLesson`` can write both effects, provided that their cells differ.
    func combines(with other: PressEffect) -> Bool { reason == other.reason && isCompletion == other.isCompletion }
}

extension KeypadLesson {
    /// Writes effects on different cells, which all combine, with as many statements as one of them needs.
    /// The lesson must have been read under its lock, and is out of date afterwards.
    func record(_ effects: [PressEffect], _ visit: Visit, at now: Date, in tx: borrowing Transaction, outbox: Outbox) throws {
        let teacher: UUID = visit.viewer.personID
        let changing: [PressEffect] = effects.filter { !$0.isStored }
        if let first = changing.first {
            let fields: [TypedField] = changing.compactMap(\.field)
            func text(of name: TypedField.Name, stored: String?) -> String? {
                guard let typed = fields.last(where: { $0.name == name }) else { return stored }
                return typed.text
            }
            try RecordLesson(
                slot: key, school: learners.school, subject: slot.subject, topic: text(of: .topic, stored: written?.topic),
                homework: text(of: .homework, stored: written?.homework), due: written?.due, works: recordedWorks(after: changing),
                teacher: teacher,
                teacherName: try Directory.person(teacher, in: tx)?.name.initials ?? visit.viewer.name, reason: first.reason,
                hasBegun: !fields.isEmpty && begins <= visit.now
            ).run(at: now, in: tx, outbox: outbox)
            for field in fields { try field.finish(in: self, tx) }
            if begins <= visit.now {
                try RollCall.record(key, at: visit.now, in: tx, outbox: outbox)
                try noteWhoIsThere(by: changing, visit, at: now, in: tx)
            }
        }
        try LessonPress.add(effects, in: self, by: teacher, at: now, in: tx)
        try LessonPress.markUndone(steps: effects.compactMap(\.undoneStep), of: key.lessonID, in: tx)
    }

    private func noteWhoIsThere(by effects: [PressEffect], _ visit: Visit, at now: Date, in tx: borrowing Transaction) throws {
        let call: RegisterCall = RegisterCall(key, learners, visit)
        for undone in effects.compactMap({ effect in presses.first { $0.step == effect.undoneStep } }) {
            try call.takeBack(madeAt: undone.at, in: tx)
        }
        let hasAbsence: Bool = effects.contains { effect in
            effect.undoneStep == nil && RegisterCall.hasNewAbsence(effect.cells, over: cells, offered: effect.isTyped ? notes.byPupil : [:])
        }
        if hasAbsence { try call.call(at: now, in: tx) }
        if effects.contains(where: \.confirmsPresence) { try call.confirmAll(at: now, in: tx) }
        try call.forget(effects.flatMap(\.forgotten), in: tx)
        for (shown, seen) in Dictionary(grouping: effects.flatMap(\.seen), by: \.value) {
            try call.see(seen.map(\.key), shown: shown, at: now, in: tx)
        }
        try call.see(teacher: visit.viewer.personID, with: home.days.values, at: now, in: tx)
    }

    private func recordedWorks(after effects: [PressEffect]) -> [Int: RecordLesson.Work] {
        var all: [Int: RecordLesson.Work] = [LessonWork.first: RecordLesson.Work(work: written?.work ?? LessonWork())]
        for effect in effects {
            var one: RecordLesson.Work = all[effect.place] ?? RecordLesson.Work(work: written?.works[effect.place] ?? LessonWork())
            one.work = effect.work ?? one.work
            one.cells.merge(effect.cells) { $1 }
            one.isCompletion = effect.isCompletion
            all[effect.place] = one
        }
        return all
    }
}
