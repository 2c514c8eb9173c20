import Foundation
import Kernel
import Web

/// The fields of one press on an extended-day group's list.
struct DoorInputs: Inputs {
    enum Key: String, Sendable, CaseIterable {
        case here, absent, collected, alone, lessons, undo
        /// Records that the children in `came` are here, and those in `away` absent.
        case roll
    }

    /// A collector's button sends only `collector`.
    let key: Input<Key> = Input<Key>.choice("key", of: Key.allCases).or(.collected)
    let pupil: Input<UUID?> = Input.identifier("pupil").optional
    /// Somebody of the child's list.
    let collector: Input<UUID?> = Input.identifier("collector").optional
    /// A collector who is not on the list.
    let name: Input<String?> = Input.line("name", maximumLength: 100).optional
    let reason: Input<String?> = Input.line("reason", maximumLength: 200).optional
    /// When it happened, if not now: a press may wait for the network, or be entered later.
    let time: Input<TimeOfDay?> = Input.time("time").optional
    let came: Input<[UUID]> = Input.identifier("came").many
    let away: Input<[UUID]> = Input.identifier("away").many
    let token: Input<UUID?> = PressKey.inputs.token
    let undone: Input<UUID?> = PressKey.inputs.undone
    let teacher: Input<UUID?> = PressKey.inputs.teacher
}
