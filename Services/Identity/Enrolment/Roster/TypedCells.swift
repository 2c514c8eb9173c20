import Events
import Kernel

/// What somebody has typed into the preview for a pupil's row. It fills empty cells only.
struct TypedCells: Codable, Equatable, Sendable {
    var birthDate: Day?
    var gender: Gender?
    /// Asked only for a ZIP of OneRoster, which need not name one.
    var className: ClassName?
}
