import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The pupils who seem to be absent from a lesson or late for it, as ``PupilDay`` tells.
/// These are hints: nothing is recorded until the teacher confirms it.
struct AwayHints: Sendable {
    struct Hint: Sendable {
        let pupil: ChildRecord
        let cause: PupilDay.Doubt
        /// What the button writes into his cell.
        let sign: String
        /// When he went out; nil also if that time is unknown.
        let exit: TimeOfDay?
    }

    /// A pupil with «н» who has come in through a gate during the lesson.
    struct Latecomer: Sendable {
        let pupil: ChildRecord
        let entered: TimeOfDay
    }

    /// In the register's order. A pupil with an entry in the lesson or a release has none.
    /// After «Все были» only those who have gone out or have no entry have one.
    let all: [Hint]
    let latecomers: [Latecomer]
    /// The pupils whose parents' note covers the lesson, but who have come to school and missed no lesson.
    let cameDespiteNote: Set<UUID>
    /// Whether the gates are in use, and every pupil who has no entry in the lesson and no release has been seen at school.
    let haveAllEntered: Bool
    /// Since when the gates' data are missing; nil if they are not, or reach to the lesson's end.
    let dataMissingSince: Date?

    /// - Parameters:
    ///   - open: the lesson's pupils about whom nothing is recorded.
    ///   - areAllPresent: whether «Все были» was pressed.
    init(
        _ days: DaysAtLesson, pupils: [ChildRecord], open: [ChildRecord], cells: [UUID: LessonCells], _ notes: NotesOfLesson,
        areAllPresent: Bool
    ) {
        let doubts: [UUID: PupilDay.Doubt] = pupils.reduce(into: [:]) { found, pupil in
            found[pupil.id] = days.doubt(about: pupil.id, note: notes.byPupil[pupil.id], areAllPresent: areAllPresent)
        }
        all = open.compactMap { pupil -> Hint? in
            guard let cause = doubts[pupil.id], !areAllPresent || cause <= .noEntry else { return nil }
            let sign: String = days.absence(of: pupil.id, note: notes.byPupil[pupil.id]).text
            return Hint(pupil: pupil, cause: cause, sign: sign, exit: cause == .goneOut ? days.timeOfExit(of: pupil.id) : nil)
        }
        latecomers = pupils.compactMap { pupil -> Latecomer? in
            guard cells[pupil.id]?.entry.isPlainAbsence == true else { return nil }
            return days.lateEntry(of: pupil.id).map { Latecomer(pupil: pupil, entered: $0) }
        }
        cameDespiteNote = Set(notes.byPupil.keys.filter { doubts[$0] == nil && days.isSeen($0) })
        haveAllEntered = !open.isEmpty && days.areWatched && open.allSatisfy { days.isSeen($0.id) }
        dataMissingSince = days.dataMissingSince
    }

    /// The pupils of whom «Они здесь» speaks.
    var unseen: [ChildRecord] { all.filter { $0.cause == .noEntry }.map(\.pupil) }
}

extension CellEntry {
    /// Whether it holds an «н» without a reason.
    var isPlainAbsence: Bool { attendance == .absent && reason == nil }
}
