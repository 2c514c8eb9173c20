import Foundation
import Web

extension Visit {
    /// The family's one page of the certificate, which is Journal's; nil where the reader has none.
    func certificatePath(of child: UUID) -> String? {
        menuSections.contains("certificate") ? Routes.address("/journal/children/{child}/certificate", child) : nil
    }
}
