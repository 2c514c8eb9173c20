import Foundation
import Kernel
import Web

/// The fields of one press on a lesson's keypad.
struct KeypadInputs: Inputs {
    enum Key: Sendable, Equatable {
        case cell(CellKey)
        /// «Поставить им „н“»: marks the pupils in `away` as absent.
        case absent
        /// «Все были»: records that everybody was present.
        case present
        /// «Они здесь»: the pupils in `unseen` are in the lesson, although they have passed no gate.
        case here
        /// «Здесь»: the chosen pupil is in the lesson, even if he has gone out through a gate.
        case back
        /// Turns the «н» of the pupils in `came` into a lateness.
        case late
        case undo
        /// Leads to the pupil's remarks.
        case remark
        /// Replaces a cell with the text of its field, as typed in the gradebook's table.
        case typed
        /// Replaces the topic, the homework or a column's most points.
        case field
        /// Moves a column into another lesson, as ``ColumnMove`` describes.
        case move
    }

    /// What a mark is for.
    enum Work: Sendable, Equatable {
        case place(Int)
        /// A new work of this kind, which is added to the lesson with its first mark.
        case kind(WorkKind)

        static let kinds: [WorkKind] = [.answer, .homework, .independent]
    }

    private static let keys: [(text: String, value: Key, title: Phrase?)] =
        CellKey.all.map { ($0.text, .cell($0.key), nil) } + [
            ("absent", .absent, nil), ("present", .present, nil), ("undo", .undo, nil), ("remark", .remark, nil),
            ("typed", .typed, nil), ("field", .field, nil), ("move", .move, nil), ("here", .here, nil),
            ("back", .back, nil), ("late", .late, nil),
        ]
    private static let works: [(text: String, value: Work, title: Phrase?)] =
        LessonWork.places.map { ("\($0)", .place($0), nil) } + Work.kinds.map { ($0.rawValue, .kind($0), nil) }

    /// The pupils whom the page named as absent.
    static let away: Input<[UUID]> = Input.identifier("away").many
    /// When the page was read, in seconds since 1970.
    static let shown: Input<Int?> = Input.whole("shown", in: 0...9_999_999_999).optional

    static func shown(in reader: FormReader) -> Date? { reader[shown].map { Date(timeIntervalSince1970: TimeInterval($0)) } }

    let key = Input.choice("key", among: keys)
    let lesson: NamedLesson.Fields = NamedLesson.inputs
    let move: ColumnMove.Fields = ColumnMove.inputs
    let pupil = Input.identifier("pupil").optional
    let work = Input.choice("work", among: works).or(.place(LessonWork.first))
    let comment = Input.line("comment", .tr("Comment on the mark"), maximumLength: CellEntry.longestComment).optional
    let away: Input<[UUID]> = KeypadInputs.away
    let unseen: Input<[UUID]> = Input.identifier("unseen").many
    let came: Input<[UUID]> = Input.identifier("came").many
    let shown: Input<Int?> = KeypadInputs.shown
    /// Whether the press comes from the gradebook's table, to which a browser then returns.
    let isFromTable: Input<Bool> = Input.yesWhenSent("table", value: "1")
    /// The idempotency token of the press, by which it counts once and can be undone.
    let token = Input.identifier("press").optional
    /// The token of the press to undo.
    let undone = Input.identifier("undone").optional
    /// The teacher who pressed. A press that was queued on a phone is refused if another user has signed in since.
    let teacher = Input.identifier("teacher").optional
    /// The field that the key `field` replaces, and its new text.
    let field: Input<TypedField.Name?> = Input.choice("field", among: TypedField.Name.allCases.map { ($0.rawValue, $0, nil) }).optional
    let text: Input<String> = Input.text("text", maximumLength: 1000).or("")
    /// What a typed cell or field held when the teacher last saw it saved.
    let seen = Input.text("seen", maximumLength: 5000).optional
    /// The texts of the presses that were still waiting for a field.
    let earlierTexts: Input<[String]> = Input.text("earlier", maximumLength: 1000).many
    /// The tokens of the presses that were still waiting for a typed cell.
    let after = Input.identifier("after").many
    /// Whether no press for the pupil was waiting when a key was pressed, so that the device showed all it had written.
    let isAlone: Input<Bool> = Input.yesWhenSent("alone", value: "1")
    /// Whether a typed cell goes on with the teacher's last press, as «-» does after «5».
    let completes = Input.yesWhenSent("completes", value: "1")
    /// Whether a typed cell's text is the teacher's own typing, and not a stored cell's text, in which «оп 5» has a mark.
    let isLiteral: Input<Bool> = Input.yesWhenSent("literal", value: "1")
    let isCarried: Input<Bool> = GradebookForm.inputs.isCarried
    let ahead = EarlyMarks.inputs.ahead
    /// The hidden fields with each cell's text as the teacher last saw it.
    let cells = LessonInputs.Cells()
    /// In place of all other fields but the lesson's name: the presses of a ``PressBatch``, each a URL-encoded form.
    let presses: Input<[String]> = Input.text("presses", maximumLength: 1 << 20).many
}
