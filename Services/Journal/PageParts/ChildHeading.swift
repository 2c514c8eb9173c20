import Directory
import Events
import Kernel

/// The name, class and colour by which a family's page shows whose it is.
struct ChildHeading: Sendable {
    let name: String
    let className: String
    let accent: String

    init(_ child: ChildRecord) {
        name = child.name?.given ?? child.pupilCode
        className = child.className?.description ?? ""
        accent = child.accent.rawValue
    }
}
