import Web

extension Visit {
    /// Returns a charge's description. A viewer who may see money but not meals gets only the kind of a canteen sale.
    func words(_ what: String, of purchase: Purchase?, seesPurchases: Bool) -> String {
        switch seesPurchases ? nil : purchase {
        case .personal?: tr("Purchase in the canteen")
        case .collective?: tr("Meals ordered for the class")
        case .service?, nil: format.dueTitle(what)
        }
    }
}
