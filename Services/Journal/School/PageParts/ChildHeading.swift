import Directory
import Events
import Kernel

/// The name, class and colour by which a family's page shows whose it is.
package struct ChildHeading: Sendable {
    package let name: String
    /// For paper, which leaves the family.
    package let fullName: String
    package let className: String
    package let accent: String

    /// - Parameter then: his class in the year that the page shows, where it is known.
    package init(_ child: ChildRecord, then: ClassName? = nil) {
        name = child.name?.given ?? child.pupilCode
        fullName = child.name?.full ?? child.pupilCode
        className = (then ?? child.className)?.description ?? ""
        accent = child.accent.rawValue
    }
}
