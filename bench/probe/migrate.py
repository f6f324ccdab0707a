"""Creates the tables and a small catalog."""
from django.core.management import call_command

import shop.wsgi  # Sets up Django.
from shop import models

call_command("migrate", run_syncdb=True)
store = models.Store.objects.create()
for name in ["orders", "wishlists", "quotes"]:
    store.feature_set.create(name=name)
store.customer_set.create(token="secret").address_set.create(city="Denver")
category = models.Category.objects.create(name="Kitchen")
for sku in ["bowl", "cup", "fork", "jar", "knife", "pan", "plate", "pot"]:
    category.product_set.create(sku=sku, stock=100).price_set.create(cents=100 * len(sku))
