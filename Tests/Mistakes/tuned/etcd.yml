initial-cluster: a=http://192.0.2.7:2380,b=http://192.0.2.8:2380
