import Foundation
import Web

extension Visit {
    /// Returns the URL of the child's certificate page in Journal; nil if the viewer's menu has none.
    func certificatePath(of child: UUID) -> String? {
        menuSections.contains("certificate") ? Routes.address("/journal/children/{child}/certificate", child) : nil
    }
}
